//! A client library in the topic "What if".

use super::{FAILS, choose, column, finish, follow, open, pasted, press, run, send, type_in};
use crate::tab::assert_has;
use slotlab_ui_protocol::messages::what_if::WhatIfMessage;

#[test]
fn a_stuck_client_is_fixed_with_the_advised_options() {
    let mut tab = pasted(include_str!("../../../../../../tests/cases/what-if/healthy.txt"));
    follow(&mut tab, "topic=what-if&seeds=1&node-timeout=2000");
    choose(&mut tab, "Lettuce 6.8");
    let view = finish(&mut tab);
    assert_has(&view.title, "Lettuce 6.8 does not recover");
    let row = &view.groups.iter().find(|it| it.title == FAILS).expect("losses").rows[0];
    assert_eq!((&*row.verdict, &*row.client_downtime), ("Fails over", "no recovery"));
    press(&mut tab, &view.run, "Use these client options");
    assert_has(&finish(&mut tab).title, "The cluster recovers");
    assert_has(&tab.view().navigation.query, "client=lettuce:6.8&client-option=");
    choose(&mut tab, "Jedis 7.5");
    assert_has(&column(&tab).settings, "Client: Jedis 7.5.");
}

#[test]
fn an_address_compares_clients_and_a_wrong_option_gets_the_known_ones() {
    let mut tab = open("&tool=compare&vary=client&values=jedis,redis-py:5");
    let table = finish(&mut tab).table.expect("a table");
    assert_eq!([&table.columns[3], &table.rows[1][0]], ["Client downtime", "redis-py 5.2"]);
    type_in(&mut tab, "client-option", "colour=red");
    assert_has(&run(&mut tab).status, "socket_timeout");
}

#[test]
fn a_duplicate_is_found_and_watched() {
    let mut tab = open("&tool=search&goal=duplicate-write&client=lettuce:6.8");
    assert_has(&run(&mut tab).story.last().expect("a story").1, "applied twice");
    send(&mut tab, WhatIfMessage::WatchHit);
    assert!(tab.view().what_if.is_none());
}
