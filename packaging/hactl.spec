# The tarball: git archive --prefix=hactl-1.1.0/ -o hactl-1.1.0.tar.gz HEAD
Name:           hactl
Version:        1.1.0
Release:        1%{?dist}
Summary:        High availability for virtual machines on plain Linux hosts
License:        GPL-2.0-or-later
Source0:        %{name}-%{version}.tar.gz
BuildRequires:  gcc >= 16
BuildRequires:  cmake >= 4.4
BuildRequires:  ninja-build pkgconfig(glib-2.0) pkgconfig(gio-unix-2.0) pkgconfig(libxml-2.0) pkgconfig(json-glib-1.0)
BuildRequires:  pkgconfig(smartcols) pkgconfig(yaml-0.1) pkgconfig(libprotobuf-c) protobuf-c-compiler protobuf-compiler pkgconfig(libcpg) pkgconfig(libquorum) pkgconfig(libvotequorum)
BuildRequires:  pkgconfig(libcmap) pkgconfig(pacemaker-cib) pkgconfig(libvirt) pkgconfig(gnutls) pkgconfig(libvirt-qemu) pkgconfig(libmicrohttpd) pkgconfig(libzstd) systemd-rpm-macros
BuildRequires:  python3-sphinx python3-myst-parser
Requires:       corosync >= 3.1 pacemaker >= 2.1.5 pacemaker-cli libvirt-daemon-kvm libvirt-client openssh-clients iputils
Recommends:     fence-agents-all ipmitool curl
%{?systemd_requires}

%description
hactl builds on corosync, Pacemaker and libvirt. It restarts the VMs of a
failed host, drains a host by live migration with one command, and migrates
the VMs back afterward. A failed migration leaves the guest running, and the
reason for every migration is recorded.

%package cockpit
Summary:        Cockpit page for managing a hactl cluster of virtual machines
BuildArch:      noarch
Requires:       hactl >= %{version} cockpit-bridge >= 239
Recommends:     cockpit-ws cockpit-system

%description cockpit
This page shows all hosts with their VMs, and lists problems with suggested
fixes. Authorized users can drain and undrain hosts and migrate VMs, as with
the hactl command.

%prep
%autosetup

%build
%cmake -G Ninja -DHACTL_TESTS=OFF
%cmake_build

%install
%cmake_install

%pre
for group in hactl-view hactl-operate; do getent group $group >/dev/null || groupadd --system $group; done

%post
%systemd_post hactld.service hactl-handover.service hactl-qdiskd.service hactl-alertd.service hactl-guard.service
/usr/lib/hactl/load-hook || :

%preun
if [ $1 -eq 0 ]; then /usr/lib/hactl/may-remove || exit 1; fi
%systemd_preun hactld.service hactl-handover.service hactl-qdiskd.service hactl-alertd.service hactl-guard.service

%postun
%systemd_postun_with_restart hactld.service hactl-qdiskd.service hactl-alertd.service hactl-guard.service

%files
%license LICENSE
%{_docdir}/hactl
%{_bindir}/hactl
%{_bindir}/hactl-sim
%{_sbindir}/hactld
%{_sbindir}/hactl-qdiskd
%{_sbindir}/hactl-alertd
%{_sbindir}/hactl-hook
%config %{_sysconfdir}/libvirt/hooks/qemu.d/hactl
%config %{_sysconfdir}/libvirt/hooks/qemu.d/hactl-lvm
%{_prefix}/lib/hactl
%{_datadir}/hactl
%{_prefix}/lib/ocf/resource.d/hactl
%{_unitdir}/hactld.service
%{_unitdir}/hactl-qdiskd.service
%{_unitdir}/hactl-alertd.service
%{_unitdir}/hactl-handover.service
%{_unitdir}/hactl-backup.service
%{_unitdir}/hactl-backup.timer
%{_unitdir}/hactl-certificates.service
%{_unitdir}/hactl-guard.service
%{_unitdir}/corosync.service.d
%{_unitdir}/libvirtd.service.d/hactl.conf
%{_unitdir}/virtproxyd.service.d/hactl.conf
%{_unitdir}/virtqemud.service.d/hactl.conf
%{_unitdir}/pacemaker.service.d
%{_unitdir}/resource-agents-deps.target.d
%{_unitdir}/libvirt-guests.service.d
%{_prefix}/lib/systemd/sleep.conf.d
%{_prefix}/lib/udev/rules.d/57-hactl-lvm.rules
%dir %{_sysconfdir}/hactl
%dir %{_sysconfdir}/hactl/notify.d
%dir %{_sysconfdir}/hactl/migrate.d
%config(noreplace) %{_sysconfdir}/hactl/hactl.conf
%{_datadir}/bash-completion/completions/hactl*
%{_mandir}/man*/*

%files cockpit
%license LICENSE
%{_datadir}/cockpit/hactl
%{_datadir}/cockpit/hactl-manual
