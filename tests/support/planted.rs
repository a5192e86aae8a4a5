//! A project with a random value in every place where people keep secrets.

use slotlab_client_tools::compose::Files;
use slotlab_common::primitives::{Rng, Seed};

/// `@@` is a new value, and `@PW@`, `@APP@` and `@PART@` are passwords that the run needs.
const FILES: [(&str, &str); 20] = [
    (
        "compose.yaml",
        r#"# The old password was @@
x-unused: {token: @@}
x-common: &common
  SHARED_WITH_APP: @@
x-redis: &redis
  image: redis:7.0.15
  command: >
    sh -c 'redis-server /conf/redis.conf --requirepass "$$(cat /run/secrets/login)" --masterauth ${HANDSHAKE}'
  env_file: [.env, settings]
  environment:
    <<: *common
    BESIDE_REDIS: @@ # and @@
    INTERPOLATED: ${FROM_DOT_ENV}
  volumes: ["./conf:/conf", "./notes.txt:/notes.txt", ".:/project"]
  secrets: [login, other]
  labels: ["auth=@@"]
  logging: {driver: splunk, options: {splunk-token: @@}}
  healthcheck:
    test: ["CMD-SHELL", "redis-cli -a @PW@ ping && curl -fsS https://hc.example/@@"]
    interval: 1s
services:
  n1: {<<: *redis, ports: ["7001:6379"]}
  n2: *redis
  n3: *redis
  n4: *redis
  n5: *redis
  n6: *redis
  create:
    image: redis:7.0.15
    depends_on: [n1, n2, n3, n4, n5, n6]
    env_file: .env
    environment: ["IN_A_LIST=@@", "REPLICAS=1", "password=@@"]
    healthcheck: {test: [CMD, redis-cli, -a, @@, ping]}
    volumes: [".:/project"]
    command: ["sh", "/project/create.sh"]
  app:
    build: {context: app, args: {NPM: @@}}
    command: node server.js --key @@
    env_file: app/production.env
    environment:
      <<: *common
      DATABASE: postgres://app:@@@db/app
      CACHE: redis://:@PW@@n1
    configs: [inline]
  remote:
    image: example/remote
    build: "https://@@@git.example/remote.git"
    profiles: [other]
  db:
    image: postgres:16
    environment: [POSTGRES_PASSWORD=@@]
    healthcheck: {test: "mysqladmin ping -p@@", interval: 2s}
    volumes: ["./db/init.sql:/init.sql", "share:/share"]
volumes:
  share: {driver_opts: {type: cifs, o: "username=a,password=@@"}}
configs:
  inline: {content: "key: @@"}
secrets:
  login: {file: ./private/redis.txt}
  other: {file: ./private/other.txt}
"#,
    ),
    (
        ".env",
        "# @@\nHANDSHAKE=@PW@ # @@\nSTRIPE=@@\nFROM_DOT_ENV=@@\nexport SENTRY='https://@@@sentry.example/1'\n\
         PEM=\"first\n@@\nlast\"\nHOOK=@@\nSUFFIX=@PART@\n",
    ),
    ("settings", "IN_AN_ENV_FILE=@@\n"),
    (".env.production", "STRIPE=@@\nHANDSHAKE=@@\n"),
    (
        "conf/redis.conf",
        "# Ask @@ for access.\ncluster-enabled yes\ncluster-node-timeout 2000\n# requirepass @@\n\
         user app on >@APP@ ~* +@all\ntls-key-file /conf/redis.key\ntls-key-file-pass @@\n\
         logfile \"\"\nrename-command FLUSHALL @@\n",
    ),
    ("conf/redis.key", "-----BEGIN PRIVATE KEY-----\n@@\n-----END PRIVATE KEY-----\n"),
    ("conf/nginx.conf", "proxy_set_header X-Key @@;\n"),
    (
        "create.sh",
        "#!/bin/sh\n# @@\nUNUSED=@@\nexport ALSO=\"@@\" # @@\nLOGIN=$HANDSHAKE\nsleep 2\n. /project/common.inc\n/usr/bin/wget @@ || true\n\
         redis-cli -a \"$LOGIN\" --cluster create n1:6379 n2:6379 n3:6379 n4:6379 n5:6379 n6:6379 \\\n  \
         --cluster-replicas $REPLICAS --cluster-yes\n\
         redis-cli -h n1 -a \"$LOGIN\" acl setuser joined on \">with-$SUFFIX\" +ping\n\
         curl -H \"Authorization: @@\" \\\n  \"$HOOK\" || true\n",
    ),
    ("common.inc", "SOURCED=@@\n"),
    ("deploy.sh", "#!/bin/sh\nscp -i @@ app prod:\n"),
    ("Makefile", "TOKEN = @@\ndeploy:\n\tcurl -u a:@@ example.org\n"),
    ("notes.txt", "@@\n"),
    ("private/redis.txt", "@PW@\n"),
    ("private/other.txt", "@@\n"),
    (
        "app/Dockerfile",
        "FROM node:20\nENV KEY=@@\nRUN npm config set token @@\nCOPY . .\nCMD node server.js\n",
    ),
    ("app/server.js", "const key = '@@';\n"),
    ("app/production.env", "KEY=@@\n"),
    ("db/init.sql", "create user a password '@@';\n"),
    (".github/workflows/ci.yml", "env:\n  KEY: @@\n"),
    ("README.md", "Log in with @PW@ or @@.\n"),
];

/// Draws values, and remembers where each went.
pub(crate) struct Planted {
    rng: Rng,
    passwords: Vec<(&'static str, String)>,
    /// Each value, with the text before it.
    values: Vec<(String, String)>,
}

impl Planted {
    pub(crate) fn new(seed: u64) -> Planted {
        let mut it = Planted { rng: Rng::new(Seed(seed), 0), passwords: vec![], values: vec![] };
        it.passwords = ["@PW@", "@APP@", "@PART@"].map(|mark| (mark, it.draw(mark))).into();
        it
    }

    fn draw(&mut self, place: &str) -> String {
        let letters = b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
        let length = 10 + self.rng.next_u64() % 20;
        let letter = |_| char::from(letters[(self.rng.next_u64() % 62) as usize]);
        let value: String = (0..length).map(letter).collect();
        self.values.push((value.clone(), place.rsplit('\n').next().unwrap_or_default().into()));
        value
    }

    /// The text with values in place of its marks.
    pub(crate) fn fill(&mut self, text: &str) -> String {
        let text =
            self.passwords.iter().fold(text.to_owned(), |text, it| text.replace(it.0, &it.1));
        let mut pieces = text.split("@@");
        let first = pieces.next().unwrap_or_default().to_owned();
        pieces.fold(first, |all, piece| format!("{all}{}{piece}", self.draw(&all)))
    }

    pub(crate) fn project(&mut self) -> Files {
        FILES.iter().fold(Files::new(), |files, (path, text)| files.with(path, self.fill(text)))
    }

    /// The places whose values occur in `text`.
    pub(crate) fn found_in(&self, text: &str) -> Vec<&str> {
        self.values.iter().filter(|it| text.contains(&it.0)).map(|it| it.1.as_str()).collect()
    }
}
