//! Tests the shell and Docker features that articles need to build a cluster from nothing. Docker's expected behaviour
//! follows its documentation.

use super::{block, passes, test};

const COMPOSE: &str = "services:\n  node:\n    image: redis:7.0\n  job:\n    image: redis:7.0\n    \
                       command: sh -c 'sleep 2; redis-cli -h node ping'";

fn empty(lines: &str) -> String {
    block(&format!("# redis-cluster lab=empty\n{lines}"))
}

fn with_file(path: &str, text: &str, lines: &str) -> String {
    block(&format!("# redis-cluster file={path}\n{text}")) + &block(lines)
}

#[test]
fn a_created_container_waits_for_start() {
    let lines = "$ docker create --name a redis:7.0 --port 7000
$ docker run -d --name b redis:7.0
$ docker inspect -f '{{.State.Status}}' a
created
$ docker start a
a
$ docker exec a redis-cli -p 7000 ping
PONG";
    passes("shell-create", &empty(lines), &[]);
}

#[test]
fn an_attached_up_prints_logs_and_the_folder_names_the_project() {
    for up in ["cd Demo && docker compose up", "docker compose -f Demo/compose.yml up"] {
        let lines = format!(
            "$ {up} > out\n$ grep -c PONG out\n1\n$ docker exec demo-node-1 redis-cli ping\nPONG"
        );
        passes("shell-up", &with_file("Demo/compose.yml", COMPOSE, &lines), &[]);
    }
}

#[test]
fn a_foreground_server_prints_its_log_and_has_the_articles_pid() {
    let lines = "$ systemctl stop firewalld
$ cd /usr/local
$ cd /opt; mkdir 7300; cd 7300
$ vi redis.conf
$ ../redis-server ./redis.conf > out
$ grep -c 'Ready to accept' out
1
$ src/redis-cli -p 7300 ping
PONG
$ ps -ef | grep redis
root       48211       1  0 10:02 ?        00:00:00 ../redis-server *:7300
$ kill -9 48211
$ redis-cli -p 7300 ping
Could not connect to Redis at 127.0.0.1:7300: Connection refused";
    passes("shell-foreground", &with_file("/opt/7300/redis.conf", "port 7300", lines), &[]);
}

#[test]
fn the_host_has_the_articles_address() {
    let lines = "$ for p in 1 2; do docker run -d --name n$p -p 700$p:6379 redis:7.0; done
$ redis-cli -h 10.1.2.3 -p 7001 set a 1
OK
$ docker exec n1 redis-cli -h 10.1.2.3 -p 7002 set a 2
OK
10.1.2.3:7002> get a
\"2\"";
    passes("shell-address", &empty(lines), &[]);
}

#[test]
fn commands_without_prompts_reach_the_host_and_redis() {
    let lines =
        "docker run -d --name a redis:7.0\ndocker exec -it a bash\nsudo docker ps\nset a 1\nOK";
    passes("shell-promptless", &empty(lines), &[]);
}

#[test]
fn steps_that_are_not_simulated_fail() {
    for line in ["$ vi missing.conf", "$ systemctl stop redis", "$ ufw deny 7000"] {
        let (code, printed, _) = test("shell-unsupported", &empty(line), &[]);
        assert!(code == 1 && printed.contains("not simulated"), "{printed}");
    }
}

#[test]
fn a_prompt_reaches_a_server_that_is_bound_to_the_hosts_address() {
    let lines = "$ redis-server --bind 10.1.2.3 --protected-mode no --daemonize yes\n10.1.2.3:6379> ping\nPONG";
    passes("shell-bound", &empty(lines), &[]);
}

#[test]
fn a_server_cannot_take_a_published_port() {
    let (code, printed, _) = test("shell-port", &block("$ redis-server --port 7001"), &[]);
    assert!(code == 1 && printed.contains("Address already in use"), "{printed}");
}
