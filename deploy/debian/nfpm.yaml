# The Debian package: make dist builds it. It never touches /var/lib/serasi.
name: serasi
arch: ${ARCH}
platform: linux
version: ${DEB_VERSION}
version_schema: none
section: net
# serasi upgrade takes the program out of the package where there is no dpkg, and reads only gzip.
deb:
  compression: gzip
priority: optional
maintainer: SERASI <serasi@localhost>
description: |
  node of a social-rehabilitation centre (balai)
  One program that keeps the cases of a balai encrypted on its own disk, works
  with the network down, and hands people on to other balai.
depends:
  - systemd (>= 252)
  - adduser
  - ca-certificates
  # systemd needs these for a TPM chip, but only suggests them. The first brings libtss2-mu along.
  - libtss2-esys-3.0.2-0 | libtss2-esys-3.0.2-0t64
  - libtss2-rc0 | libtss2-rc0t64
recommends:
  - systemd-timesyncd | time-daemon
# Modes are written out: those of the files depend on who has checked them out.
contents:
  - src: ./bin/dist/serasi-linux-${ARCH}
    dst: /usr/bin/serasi
    expand: true
    file_info: {mode: 0755}
  - src: ./deploy/systemd/serasi.service
    dst: /usr/lib/systemd/system/serasi.service
    file_info: {mode: 0644}
  - src: ./deploy/systemd/serasi-passphrase.service
    dst: /usr/lib/systemd/system/serasi-passphrase.service
    file_info: {mode: 0644}
  - src: ./deploy/systemd/serasi-chip@.service
    dst: /usr/lib/systemd/system/serasi-chip@.service
    file_info: {mode: 0644}
  - src: ./deploy/systemd/serasi-upgrade.service
    dst: /usr/lib/systemd/system/serasi-upgrade.service
    file_info: {mode: 0644}
  - src: ./deploy/systemd/serasi-upgrade.timer
    dst: /usr/lib/systemd/system/serasi-upgrade.timer
    file_info: {mode: 0644}
  - src: ./deploy/systemd/chip.conf
    dst: /usr/lib/systemd/system/serasi.service.d/chip.conf
    file_info: {mode: 0644}
  - src: ./deploy/systemd/run-serasi.mount
    dst: /usr/lib/systemd/system/run-serasi.mount
    file_info: {mode: 0644}
  - dst: /etc/credstore.encrypted
    type: dir
    file_info: {mode: 0700}
  - dst: /etc/serasi
    type: dir
    file_info: {mode: 0755}
  # serasi setup rewrites the settings, so they must be no conffile (Debian Policy 10.7.3): postinst copies this once.
  - src: ./deploy/debian/serasi.yaml
    dst: /usr/share/serasi/serasi.yaml
    file_info: {mode: 0644}
  - src: ./bin/debian/guide
    dst: /usr/share/doc/serasi
    type: tree # with the modes that the script guide gives it
  - src: ./bin/debian/changelog.gz
    dst: /usr/share/doc/serasi/changelog.gz
    file_info: {mode: 0644}
  - src: ./bin/debian/NEWS.gz
    dst: /usr/share/doc/serasi/NEWS.gz
    file_info: {mode: 0644}
  - src: ./bin/debian/serasi.1.gz
    dst: /usr/share/man/man1/serasi.1.gz
    file_info: {mode: 0644}
  - src: ./deploy/debian/lintian-overrides
    dst: /usr/share/lintian/overrides/serasi
    file_info: {mode: 0644}
  - src: ./deploy/debian/copyright
    dst: /usr/share/doc/serasi/copyright
    file_info: {mode: 0644}
  - src: ./deploy/monitoring/serasi.rules.yml
    dst: /usr/share/doc/serasi/monitoring/serasi.rules.yml
    file_info: {mode: 0644}
  - src: ./deploy/monitoring/prometheus.yml
    dst: /usr/share/doc/serasi/monitoring/prometheus.yml
    file_info: {mode: 0644}
  - src: ./deploy/monitoring/alertmanager.yml
    dst: /usr/share/doc/serasi/monitoring/alertmanager.yml
    file_info: {mode: 0644}
  - src: ./deploy/monitoring/dashboard.json
    dst: /usr/share/doc/serasi/monitoring/dashboard.json
    file_info: {mode: 0644}
scripts:
  postinstall: ./deploy/debian/postinst
  preremove: ./deploy/debian/prerm
  postremove: ./deploy/debian/postrm
