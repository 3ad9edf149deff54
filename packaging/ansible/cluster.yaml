# An example manifest. /usr/share/doc/hactl/manifest.md describes the format.
version: 1
groups:
  web:
    affinity: apart
