#!/bin/sh
# The mail that tells events: one subject whatever an alert's text brings along, and every character of it. sendmail is a stand-in.
#   test_notify_mail.sh SOURCE_DIR
set -eu
source=$1
dir=$(mktemp -d)
trap 'rm -rf "$dir"' EXIT

fail() {
    echo "FAILED: $1" >&2
    cat "$dir/mail" >&2
    exit 1
}

printf '#!/bin/sh\ncat >"%s/mail"\n' "$dir" >"$dir/sendmail"
chmod +x "$dir/sendmail"

# mail SUBJECT SENTENCE
mail() {
    jq -nc --arg sentence "$2" '{time_s: 1790000000, sentence: $sentence}' |
        HACTL_SENDMAIL="$dir/sendmail" HACTL_SUBJECT="$1" HACTL_EVENTS=1 HACTL_DROPPED=0 "$source/packaging/notify/mail"
    sed -n '1,/^$/p' "$dir/mail" >"$dir/head"
}
# The subject as a reader sees it.
subject() {
    sed -n '/^Subject: /,/^[^ S]/p' "$dir/head" | grep -o '=?UTF-8?B?[^?]*?=' | sed 's/=?UTF-8?B?//; s/?=//' |
        while read -r word; do printf %s "$word" | base64 -d; done
}

mail 'node3 is lost' 'node3 is lost'
grep -qx 'Subject: \[hactl\] node3 is lost' "$dir/head" || fail "a plain subject stays as it is"

mail "$(printf 'fan 2 stands still\r\nBcc: everybody@example.org\n\nand more')" "$(printf 'one\n.\ntwo')"
! grep -qi '^bcc' "$dir/head" || fail "a line of the text became a header"
[ "$(grep -c '^Subject:' "$dir/head")" = 1 ] || fail "one subject"
grep -qx two "$dir/mail" || fail "the body is whole"

text='Lüfter 2 steht still – 温度が高すぎる, überprüfen: Größe 😀 und noch viel mehr Wörter'
mail "$text" "$text"
[ "$(subject)" = "[hactl] $text" ] || fail "the subject reads $(subject)"
[ "$(awk '{ if (length($0) > most) most = length($0) } END { print most }' "$dir/head")" -le 90 ] || fail "an encoded word is too long"
! LC_ALL=C grep -q '[^ -~]' "$dir/head" || fail "headers are ASCII"
grep -qi '^Content-Type: text/plain; charset=UTF-8$' "$dir/head" || fail "the body's charset is declared"
grep -qF "$text" "$dir/mail" || fail "the body has the text"

if HACTL_SENDMAIL=/no/such/sendmail HACTL_SUBJECT=x "$source/packaging/notify/mail" </dev/null 2>"$dir/err"; then fail "a missing sendmail is an error"; fi
grep -q '/no/such/sendmail' "$dir/err" || fail "it is named"
