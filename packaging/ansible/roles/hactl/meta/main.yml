galaxy_info:
  author: hactl maintainers
  description: Installs hactl, forms the cluster, adds fence devices and applies a manifest
  license: GPL-2.0-or-later
  min_ansible_version: "2.14"
  platforms:
    - name: Debian
      versions: [bookworm, trixie]
dependencies: []
