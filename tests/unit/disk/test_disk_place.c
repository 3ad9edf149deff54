/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Where a disk goes, as typed; and what a definition is with the disk there. */
#include "agent/disk/dk_cib.h"
#include "agent/base/io_xml.h"
#include "agent/disk/dk_domain.h"
#include "agent/disk/dk_place.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>
#include <libxml/xpath.h>

static const char definition[] =
    "<domain type='kvm'><name>web1</name><devices>"
    "<disk type='network' device='disk'><driver name='qemu' type='raw' cache='none'/>"
    "<source protocol='nbd' name='web1'><host name='storage' port='10809'/></source><target dev='vda' "
    "bus='virtio'/></disk>"
    "<disk type='file' device='disk'><driver name='qemu' type='qcow2'/><source file='/srv/none/b.qcow2'/>"
    "<backingStore type='file'><format type='raw'/><source file='/srv/none/golden'/></backingStore>"
    "<mirror type='file' job='copy' ready='yes'><format type='qcow2'/><source file='/srv/else/b.qcow2'/></mirror>"
    "<target dev='vdb'/></disk>"
    "<disk type='file' device='cdrom'><source file='/srv/none/x.iso'/><target dev='sda'/></disk>"
    "</devices></domain>";

static DkDisk *disk_at(const char *typed)
{
    g_autoptr(DkPlace) place = dk_place_parse(typed, NULL);
    assert_non_null(place);
    g_autofree char *xml = dk_place_xml(place, "/srv/b/f", "raw", "vda");
    return dk_disk_parse(xml);
}

static void assert_refused(const char *typed, const char *remedy)
{
    g_autoptr(GError) error = NULL;
    assert_null(dk_place_parse(typed, &error));
    assert_non_null(strstr(error->message, remedy));
}

static void test_parse(void **state G_GNUC_UNUSED)
{
    static const struct {
        const char *typed, *in_address;
    } good[] = {
        {"/srv//b/", "/srv/b/f"},
        {"file:/srv/b", "/srv/b/f"},
        {"/dev/vg0/web", "/dev/vg0/web"},
        {"block:/dev/vg0/web", "/dev/vg0/web"},
        {"nbd://storage/a%20b", "{'host':'storage','port':'10809','type':'inet'},'export':'a b'"},
        {"NBD://[::1]:99/web", "{'host':'::1','port':'99'"},
        {"iscsi://san/iqn.x:y/1", "'portal':'san:3260','target':'iqn.x:y','lun':'1'}"},
        {"iscsi://[::1]/iqn.x:y?initiator=iqn.z", "'portal':'[::1]:3260','target':'iqn.x:y','initiator-name':'iqn.z'"},
        {"rbd://a,b:3300/vms/web", "[{'host':'a','port':'0'},{'host':'b','port':'3300'}],'pool':'vms','image':'web'"},
        {"rbd:///vms/web", "json:{'file':{'driver':'rbd','pool':'vms','image':'web'}}"},
    };
    static const char *const bad[] = {"", "srv", "nbd://storage", "nbd:///x", "nbd://a,b/x", "nbd://a:99999/x",
        "rbd://pool/x", "rbd://a,/vms/x", "rbd:///vms/x@snap", "iscsi://san/iqn/one", "http://a/b", "/srv/\xff",
        "nbd://a/%01", "nbd://a/%ff"};
    for (gsize i = 0; i < G_N_ELEMENTS(good); i++) {
        g_autoptr(DkDisk) disk = disk_at(good[i].typed);
        if (!strstr(g_strdelimit(disk->address, "\"", '\''), good[i].in_address))
            fail_msg("%s: %s", good[i].typed, disk->address);
        assert_null(disk->secret);
    }
    for (gsize i = 0; i < G_N_ELEMENTS(bad); i++)
        assert_refused(bad[i], "; specify a directory");
}

static void test_login(void **state G_GNUC_UNUSED)
{
    static const char *const bad[] = {"rbd://me@a/vms/x", "rbd://a/vms/x?secret=s",
        "rbd://me@a/vms/x?secret=", "rbd://me@a/vms/x?key=s", "rbd://a/vms/x?initiator=i", "nbd://me@a/x?secret=s"};
    g_autoptr(DkDisk) ceph = disk_at("rbd://libvirt@a/vms/web?secret=c7a5fdbd-cdaf-9455-926a-d65c16db1809");
    g_autoptr(DkDisk) chap = disk_at("iscsi://o'neil@san/iqn.x:y/1?secret=my san");
    assert_string_equal(ceph->name, "rbd://a/vms/web");
    assert_string_equal(ceph->secret, "c7a5fdbd-cdaf-9455-926a-d65c16db1809");
    assert_non_null(strstr(ceph->address, "\"user\":\"libvirt\",\"key-secret\":"));
    assert_string_equal(chap->secret, "iscsi/my san");
    assert_non_null(strstr(chap->address, "\"user\":\"o'neil\",\"password-secret\":"));
    for (gsize i = 0; i < G_N_ELEMENTS(bad); i++)
        assert_refused(bad[i], "virsh secret-list");
}

static void test_names(void **state G_GNUC_UNUSED)
{
    g_autofree char *kept = dk_place_file_name("/srv/a/web.qcow2", "web 1", "vda", "qcow2");
    g_autofree char *device = dk_place_file_name("/dev/vg0/web", "web 1", "vda", "raw");
    g_autofree char *server = dk_place_file_name(NULL, "web1", "vdb", "qcow2");
    assert_string_equal(kept, "web.qcow2");
    assert_string_equal(device, "web_x0020_1-vda.img");
    assert_string_equal(server, "web1-vdb.qcow2");
}

static void test_disks(void **state G_GNUC_UNUSED)
{
    g_autoptr(GPtrArray) disks = dk_domain_disks(definition);
    const DkDisk *a = dk_domain_find(disks, "vda"), *b = dk_domain_find(disks, "vdb"),
                 *c = dk_domain_find(disks, "sda");
    assert_string_equal(a->name, "nbd://storage:10809/web1");
    assert_true(a->own && !a->is_file && a->mirror == DK_MIRROR_NONE);
    assert_true(b->own && b->is_file && b->mirror == DK_MIRROR_READY);
    assert_false(c->own);
    assert_null(dk_domain_find(disks, "vdz"));
}

/* The next start has the copy, and all else as it was. */
static void test_definition_with_the_copy(void **state G_GNUC_UNUSED)
{
    static const char *const places[] = {"/srv/new", "/dev/vg0/web", "iscsi://san/iqn.x:y/1", "nbd://storage/a&b"};
    for (gsize i = 0; i < G_N_ELEMENTS(places); i++) {
        g_autoptr(DkPlace) place = dk_place_parse(places[i], NULL);
        g_autofree char *disk = dk_place_xml(place, "/srv/new/a'b.img", "raw", "vda");
        g_autofree char *changed = dk_domain_with(definition, disk), *again = NULL;
        assert_non_null(changed);
        g_autofree char *one = g_strdup_printf("<domain><devices>%s</devices></domain>", disk);
        g_autoptr(GPtrArray) to = dk_domain_disks(one);
        const char *name = ((const DkDisk *)to->pdata[0])->name;
        assert_int_equal(dk_domain_at(definition, "vda", "nbd://storage:10809/web1", name, NULL), DK_AT_FROM);
        assert_int_equal(dk_domain_at(changed, "vda", "nbd://storage:10809/web1", name, NULL), DK_AT_TO);
        assert_non_null(strstr(changed, "cache=\"none\""));
        assert_non_null(strstr(changed, "golden"));
        again = dk_domain_with(changed, disk);
        assert_null(again);
    }
}

#define OP(id, name, status, code)                                                                                     \
    "<lrm_rsc_op id='web1_" id "_0' operation='" name "' op-status='" status "' rc-code='" code                        \
    "' interval='0' call-id='5'/>"

static gboolean holds(const char *condition, const char *history)
{
    g_autofree char *cib = g_strconcat(
        "<cib><resources><primitive id='web1'><instance_attributes>"
        "<nvpair id='d' value='0ab'/></instance_attributes></primitive></resources><status><node_state crmd='online'>"
        "<lrm><lrm_resources><lrm_resource id='web1' provider='hactl' type='vm'>",
        history, "</lrm_resource></lrm_resources></lrm></node_state></status></cib>", NULL);
    g_autoptr(xmlDoc) doc = io_xml_parse_whole(cib);
    xmlXPathContext *context = xmlXPathNewContext(doc);
    xmlXPathObject *found = xmlXPathEvalExpression(BAD_CAST condition, context);
    assert_non_null(found);
    gboolean any = xmlXPathCastToBoolean(found);
    xmlXPathFreeObject(found);
    xmlXPathFreeContext(context);
    return any;
}

static void test_cib(void **state G_GNUC_UNUSED)
{
    static const char primitive[] =
        "<primitive id='web1'><instance_attributes id='a'><nvpair id='d' name='definition' value='0ab'/>"
        "</instance_attributes><meta_attributes id='m'><nvpair id='r' name='target-role' value='Stopped'/>"
        "</meta_attributes></primitive>";
    g_auto(DkNext) next = {0};
    assert_true(dk_cib_parse(primitive, &next, NULL));
    assert_string_equal(next.definition, "0ab");
    assert_true(next.stopped);
    g_autofree char *off = dk_cib_condition("web1", &next);
    assert_non_null(strstr(off, "[meta_attributes/nvpair[@name='target-role' and @value='Stopped']]"));
    next.stopped = FALSE;
    g_autofree char *runs = dk_cib_condition("web1", &next);
    assert_true(holds(runs, ""));
    assert_true(holds(runs, OP("last", "migrate_from", "0", "0")));
    assert_true(holds(runs, OP("last", "monitor", "0", "0")));
    assert_false(holds(runs, OP("last", "monitor", "0", "0") OP("last_failure", "monitor", "0", "0")));
    assert_false(holds(runs, OP("last", "monitor", "-1", "193")));
    assert_false(holds(runs, OP("last", "migrate_to", "0", "1")));
    assert_non_null(strstr(runs, "[@id='d' and @value='0ab']"));
    g_auto(DkNext) none = {0};
    assert_false(dk_cib_parse("<primitive id='web1'/>", &none, NULL));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_parse),
        cmocka_unit_test(test_login),
        cmocka_unit_test(test_names),
        cmocka_unit_test(test_disks),
        cmocka_unit_test(test_definition_with_the_copy),
        cmocka_unit_test(test_cib),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
