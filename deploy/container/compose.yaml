# The five pilots as containers, each with its people on a network of its own;
# only the ports between balai share one, as the internet would be. For trials:
# the root keys lie in the volumes. Begin as the guide says under "Containers",
# and go on with "docker compose run --rm NAME" before each command for a node
# that does not run, and "docker compose exec NAME /serasi" for one that does.
x-node: &node
  image: serasi
  restart: unless-stopped
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  stop_grace_period: 60s
  mem_limit: 1g

services:
  srk:
    <<: *node
    environment:
      SERASI_LISTEN: 0.0.0.0:7400
      SERASI_ADVERTISE: srk:7400
      SERASI_PEOPLE: 0.0.0.0:8400
      SERASI_PROFILE: wan
      SERASI_LOG_FORMAT: json
    volumes: ["srk:/data"]
    networks: [antarbalai, srk]
    ports: ["127.0.0.1:8441:8400"]
  mgl:
    <<: *node
    environment:
      SERASI_LISTEN: 0.0.0.0:7400
      SERASI_ADVERTISE: mgl:7400
      SERASI_PEOPLE: 0.0.0.0:8400
      SERASI_PROFILE: wan
      SERASI_LOG_FORMAT: json
    volumes: ["mgl:/data"]
    networks: [antarbalai, mgl]
    ports: ["127.0.0.1:8442:8400"]
  gwa:
    <<: *node
    environment:
      SERASI_LISTEN: 0.0.0.0:7400
      SERASI_ADVERTISE: gwa:7400
      SERASI_PEOPLE: 0.0.0.0:8400
      SERASI_PROFILE: wan
      SERASI_LOG_FORMAT: json
    volumes: ["gwa:/data"]
    networks: [antarbalai, gwa]
    ports: ["127.0.0.1:8443:8400"]
  btr:
    <<: *node
    environment:
      SERASI_LISTEN: 0.0.0.0:7400
      SERASI_ADVERTISE: btr:7400
      SERASI_PEOPLE: 0.0.0.0:8400
      SERASI_PROFILE: wan
      SERASI_LOG_FORMAT: json
    volumes: ["btr:/data"]
    networks: [antarbalai, btr]
    ports: ["127.0.0.1:8444:8400"]
  bks:
    <<: *node
    environment:
      SERASI_LISTEN: 0.0.0.0:7400
      SERASI_ADVERTISE: bks:7400
      SERASI_PEOPLE: 0.0.0.0:8400
      SERASI_PROFILE: wan
      SERASI_LOG_FORMAT: json
    volumes: ["bks:/data"]
    networks: [antarbalai, bks]
    ports: ["127.0.0.1:8445:8400"]

networks:
  antarbalai:
    internal: true
  srk: {}
  mgl: {}
  gwa: {}
  btr: {}
  bks: {}

volumes:
  srk: {}
  mgl: {}
  gwa: {}
  btr: {}
  bks: {}
