//! The log's limits in an embed.

use super::*;

#[test]
fn an_endless_command_is_interrupted_before_memory_runs_out() {
    let lines =
        [("4294967296 ping", 1), ("redis-cli -p 7001 -r -1 ping", 1), ("4294967296 ping", 6)];
    for (line, terminals) in lines {
        let mut session = article(&[], &[]);
        (0..terminals).for_each(|_| session.update(ConsoleMessage::RunLine(line.into())));
        let later = session.run.as_ref().expect("it runs").world().now() + Millis::from_s(120);
        session.update(PlaybackMessage::Seek(later));
        let notice = slotlab_app::view::notice(&session).unwrap_or_default();
        assert!(notice.ends_with("stopped with Ctrl-C."), "{line}: {notice}");
        session.update(PlaybackMessage::Seek(later));
        let run = session.run.as_ref().expect("it runs");
        assert_eq!(run.world().now(), later, "time goes on");
        assert!(run.log().len() < 30_000, "{line}: {} entries", run.log().len());
    }
}

#[test]
fn after_a_flood_the_prompt_is_where_a_redirection_had_led_it() {
    let mut session = article(&[], &[]);
    let first = session.console_target();
    session.update(ConsoleMessage::RunLine("set foo 1".into()));
    pass(&mut session, 3000);
    let led = session.console_target();
    session.update(ConsoleMessage::RunLine("4294967296 ping".into()));
    let later = session.run.as_ref().expect("it runs").world().now() + Millis::from_s(120);
    session.update(PlaybackMessage::Seek(later));
    assert!(slotlab_app::view::notice(&session).is_some() && led != first);
    assert_eq!(session.console_target(), led);
}

#[test]
fn a_run_that_logs_endlessly_pauses_before_memory_runs_out() {
    let mut session = article(&[], &[]);
    let entry_node = session.run.as_ref().expect("it runs").servers()[0];
    let application = Application { interval: Millis(1), ..Application::default() };
    let start = ApplicationSpec::built_in(&application, vec![entry_node]).start(Place::Host);
    (0..6).for_each(|_| session.update(Message::Act(start.clone())));
    let now = |session: &Session| session.run.as_ref().expect("it runs").world().now();
    let start = now(&session);
    for _ in 0..3 {
        session.update(PlaybackMessage::Seek(now(&session) + Millis::from_s(120)));
    }
    let entries = session.run.as_ref().map_or(0, |run| run.log().len());
    assert!((250_000..260_000).contains(&entries), "{entries} entries");
    assert!(
        slotlab_app::view::notice(&session)
            .is_some_and(|it| it.starts_with("This run has reached its length limit"))
    );
    session.update(PageMessage::Dismiss);
    session.update(PlaybackMessage::Seek(start));
    assert_eq!(
        (now(&session), slotlab_app::view::notice(&session)),
        (start, None),
        "one can go back"
    );
}

#[test]
fn a_long_reshard_is_no_flood() {
    let mut session = article(&[], &[]);
    let line = "redis-cli --cluster rebalance 127.0.0.1:7001 --verbose --cluster-weight";
    let run = session.run.as_ref().expect("it runs");
    let id = run.last_id(run.servers()[0]).expect("it has one");
    session.update(ConsoleMessage::RunLine(format!("{line} {id}=0")));
    let later = session.run.as_ref().expect("it runs").world().now() + Millis::from_s(120);
    session.update(PlaybackMessage::Seek(later));
    let run = session.run.as_ref().expect("it runs");
    assert!(20_000 < run.log().len(), "only {} entries", run.log().len());
    assert_eq!((run.world().now(), slotlab_app::view::notice(&session)), (later, None));
}
