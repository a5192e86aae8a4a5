services:
  bad-rule: { image: "redis:7.0.15", command: redis-server --user a bad }
  unknown-command: { image: "redis:7.0.15", command: redis-server --cluster-enabled yes --user a +nope }
  twice: { image: "redis:7.0.15", command: redis-server --user a on --user a off }
  no-file: { image: "redis:7.0.15", command: redis-server --cluster-enabled yes --aclfile /gone.acl }
  both: { image: "redis:7.0.15", command: redis-server --cluster-enabled yes --user a on --aclfile /gone.acl }
  protected: { image: "redis:7.0.15", command: "redis-server --cluster-enabled yes --protected-mode yes --user default on '>x'" }
