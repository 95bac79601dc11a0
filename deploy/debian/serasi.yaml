# How this node runs. serasi config show lists every setting and where its value
# comes from; serasi config check tells all that is wrong. systemctl reload
# serasi takes over what needs no restart.

# For other balai; and the address they dial, if it is another.
listen: 0.0.0.0:7400
# advertise: serasi.balai.example:7400

# For staff. Behind this address stand the pages and the REST door.
people: 127.0.0.1:8400
# What staff type. The links and the certificate are made for it.
# people-url: https://serasi.balai.example:8400
# certificate: /etc/serasi/people.crt
# certificate-key: /etc/serasi/people.key

# For families and partners. It stays closed until the head switches it on.
# public: 0.0.0.0:9400
# public-url: https://layanan.balai.example
# Its certificate: by ACME, once you accept the terms of that authority, or from files.
# public-acme: https://acme-v02.api.letsencrypt.org/directory
# public-acme-terms: true
# public-certificate: /etc/serasi/public.crt
# public-certificate-key: /etc/serasi/public.key

# wan for the country, lan for one site.
profile: wan

# The root key, as a systemd credential. serasi root-key show says how it is protected.
key: systemd:serasi-root

log-level: info
log-format: json
