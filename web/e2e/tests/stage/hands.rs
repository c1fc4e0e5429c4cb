//! Playing without typing. `window.lab` only looks at what each gesture has done.

use e2e::{
    Browser, Viewport,
    browser::Answer,
    hand::{Hand, thing},
    lab::{READY, led, run},
    sight::{LEAST, PROJECTOR},
    visitor::arrive,
    words::EN,
};
use model::present::headline::request::Asked;
use serde_json::json;
use std::time::Duration;

const ACTIONS: &str =
    "(window.lab.text().match(/^@.*/gm) ?? []).map(it => it.split(' ').slice(2).join(' '))";
const PLUG: &str = "Grip(Plug)";

struct Visitor {
    browser: Browser,
    hand: Hand,
    /// The clicks and drags so far.
    gestures: usize,
}

impl Visitor {
    async fn tap(&mut self, selector: &str, text: &str) -> Answer {
        self.gestures += 1;
        self.browser.tap(self.hand, selector, text).await
    }

    async fn choose(&mut self, text: &str) -> Answer {
        self.tap(".composer button", text).await
    }

    async fn open_options(&mut self) -> Answer {
        self.tap(".verbs [aria-pressed=true]", "").await
    }

    /// Drags a thing to another, or moves it there with these keys.
    async fn drag(&mut self, from: &str, to: &str, keys: &[&str]) -> Answer {
        self.gestures += 1;
        if self.hand != Hand::Keys {
            return self.browser.drag(self.hand, from, to).await;
        }
        self.browser.tab_to(&thing(from), "").await?;
        for key in keys {
            self.browser.press(key).await?;
            self.browser.drawn().await?;
        }
        Ok(())
    }

    /// Opens a menu, and chooses one of its lines.
    async fn pick(&mut self, opener: &str, line: &str) -> Answer {
        self.tap(opener, "").await?;
        self.tap(".popover button", line).await
    }

    async fn plug_into(&mut self, member: &str) -> Answer {
        let circle = format!("{member}/Member");
        match self.hand {
            Hand::Mouse => self.drag(PLUG, &circle, &[]).await?,
            Hand::Finger | Hand::Keys => self.pick(&thing(&circle), EN.play.send_here).await?,
        }
        self.browser.sees(&format!(".prompt input[placeholder$='--endpoints={member}']"), "").await
    }

    /// Presses Run, and waits for the engine to record a command that begins like this.
    async fn send(&mut self, command: &str) -> Answer {
        self.tap(".prompt .run", "").await?;
        has_run(&self.browser, command).await
    }

    async fn has_revisions(&self, revisions: &str) -> Answer {
        let are_so =
            format!("window.lab.state().members.map(it => it.revision).join('') === '{revisions}'");
        self.browser.until_within(&are_so, Duration::from_secs(90)).await
    }

    /// Waits for an answer in the terminal, and for its last word in the picture.
    async fn gets(&self, printed: &str) -> Answer {
        self.browser.sees(".terminal .output", printed).await?;
        let word = printed.lines().last().unwrap_or_default();
        self.browser.sees("[data-thing^=Request], [data-thing*=Reply]", word).await
    }

    async fn write_two_keys_and_recreate_one(&mut self) -> Answer {
        self.browser.sees("[data-member=n3] .member.leader", "").await?;
        assert_eq!(self.browser.eval("!document.querySelector('.composer, .grip')").await?, true);
        self.send("put pet cat").await?;
        self.has_revisions("22222").await?;
        self.tap(".views button:nth-child(2)", "").await?;
        self.open_options().await?;
        self.pick("[data-picker=key]", EN.play.new_key).await?;
        self.send("put toy dog").await?;
        self.has_revisions("33333").await?;
        self.choose("del").await?;
        self.send("del toy").await?;
        self.has_revisions("44444").await?;
        self.choose("put").await?;
        self.send("put toy owl").await?;
        self.has_revisions("55555").await?;
        // on a busy machine, the picture is behind the engine
        self.browser.sees("[data-thing*=Change]", "owl").await?;
        self.browser.sees(".terminal .output", "OK").await
    }

    async fn write_and_read_on_both_sides(&mut self) -> Answer {
        if self.hand == Hand::Finger {
            self.pick(&thing("n3/Member"), EN.stage.isolate).await?;
            has_run(&self.browser, "isolate n3").await?;
            self.drag("n2/Member", "n3/Member", &[]).await?;
        } else {
            self.tap(&thing("Grip(Seam(3))"), "").await?;
            has_run(&self.browser, "partition n1 n2 n3 | n4 n5").await?;
            self.drag("n1/Member", "n5/Member", &["ArrowDown"]).await?;
        }
        has_run(&self.browser, "partition n1 n4 n5 | n2 n3").await?;
        self.browser.sees(".say .more", EN.play.held).await?;
        self.plug_into("n3").await?;
        self.send("put toy fox --endpoints=n3").await?;

        self.browser
            .until("[0, 3, 4].every(at => [1, 4, 5].includes(window.lab.state().members[at].lead))")
            .await?;
        self.plug_into("n4").await?;
        self.send("put toy hen --endpoints=n4").await?;
        self.has_revisions("65566").await?;
        self.browser.sees("[data-row=n3] [data-thing*=Reply]", "lost").await?;
        self.choose("get").await?;
        self.send("get toy --endpoints=n4").await?;
        self.gets("toy\nhen").await?;
        self.open_options().await?;
        self.choose("serializable").await?;
        self.send("get toy --consistency=s --endpoints=n4").await?;
        self.gets("toy\nhen").await?;
        self.plug_into("n2").await?;
        self.send("get toy --consistency=s --endpoints=n2").await?;
        self.gets("toy\nowl").await?;
        self.open_options().await?;
        self.choose("serializable").await?;
        self.send("get toy --endpoints=n2").await?;
        self.browser.sees(".say h1", EN.outcome.no_answer(Asked::Read)).await?;
        self.browser.until("!!document.querySelector('.to-timeout')?.checkVisibility({ visibilityProperty: true })").await?;
        self.tap(".skip-wait", "timeout").await?;
        self.browser
            .sees("[data-thing^=Request], [data-row=n2] [data-thing*=Reply]", "timeout")
            .await?;
        self.tap(&thing("Grip(Seam(3))"), EN.stage.mend).await?;
        has_run(&self.browser, "heal").await?;
        self.has_revisions("66666").await
    }

    async fn watch_lease_and_compact(&mut self) -> Answer {
        self.pick(&thing("Number(Revision, 5)"), EN.play.watch_from_here).await?;
        has_run(&self.browser, "c2: watch toy --rev=5").await?;
        self.browser.sees(".terminal .output", "PUT\ntoy\nowl\nPUT\ntoy\nhen").await?;
        self.browser.sees("[data-row=n2] [data-thing*=Watcher]", "c2").await?;
        self.pick("[data-picker=verb]", "lease").await?;
        self.pick("[data-picker=key]", EN.play.new_key).await?;
        self.send("lease grant 30").await?;
        self.browser.sees(".prompt input[placeholder*='--lease']", "").await?;
        self.send("put pal eel --lease=").await?;
        self.has_revisions("77777").await?;
        self.browser.sees("[data-row=n5] [data-thing*=Clock]", "").await?;
        self.pick(&thing("Number(Revision, 7)"), EN.play.compact_to_here).await?;
        self.drag("Grip(Revision(Compact))", "Number(Revision, 6)", &["ArrowLeft"]).await?;
        self.browser.sees(".composer", "3 changes: toy=dog, del toy, toy=owl").await?;
        self.send("compaction 6").await?;
        self.browser.sees(".terminal .output", "compacted revision 6").await
    }
}

async fn has_run(browser: &Browser, command: &str) -> Answer {
    browser.until(&format!("!!{ACTIONS}.at(-1)?.startsWith('{command}')")).await
}

/// Does the basic experiment, and opens its link in another browser.
async fn free_play(hand: Hand, viewport: Viewport) -> Answer {
    let (_site, browser) = arrive(viewport, "").await?;
    run(&browser, "cluster 5 --seed=23 --version=3.7; run until leader").await?;
    let mut visitor = Visitor { browser, hand, gestures: 0 };
    visitor.write_two_keys_and_recreate_one().await?;
    visitor.write_and_read_on_both_sides().await?;
    visitor.watch_lease_and_compact().await?;
    println!("free play, {hand:?}: {} gestures", visitor.gestures);
    // a finger can't point, so it goes through more menus
    assert!(visitor.gestures <= if hand == Hand::Mouse { 40 } else { 45 });
    visitor.tap(".transport .play", "").await?;
    visitor.tap("[data-menu=share] summary", "").await?;
    visitor.tap("[data-item=link]", "").await?;
    let browser = visitor.browser;
    browser.until("location.hash.length > 100").await?;
    assert_eq!(browser.eval(&format!("{ACTIONS}.length")).await?, 17);
    browser.assert_no_barriers("after free play").await?;
    browser.assert_quiet().await?;

    let other = Browser::start().await?;
    other.open(browser.driver.current_url().await?.as_str()).await?;
    other
        .until(&format!(
            "{READY} && window.lab.digest() === {}",
            browser.eval("window.lab.digest()").await?
        ))
        .await?;
    run(&other, "run 1s").await?;
    let reads = other
        .eval("[5, 6].map(at => window.lab.run(`get toy --rev=${at}`).text.split('\\n').at(-1))")
        .await?;
    assert_eq!(
        reads,
        json!(["Error: etcdserver: mvcc: required revision has been compacted", "hen"])
    );
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn free_play_by_mouse() -> Answer {
    free_play(Hand::Mouse, Viewport::LAPTOP).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn free_play_by_keyboard() -> Answer {
    free_play(Hand::Keys, Viewport::LAPTOP).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn free_play_by_touch() -> Answer {
    free_play(Hand::Finger, Viewport::PHONE).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_scissors_cut_although_the_mouse_slips_while_it_is_pressed() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    browser.press("Shift+S").await?;
    let [x, y] = browser.resting_place(&thing("Grip(Seam(3))"), "").await?;
    let hover = json!({ "type": "mouseMoved", "x": x, "y": y });
    browser.cdp("Input.dispatchMouseEvent", hover).await?;
    browser.hold(Hand::Mouse, &[[x, y], [x + 1, y]]).await?;
    browser.let_go(Hand::Mouse, [x + 1, y]).await?;
    has_run(&browser, "partition n1 n2 n3 | n4 n5").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_scissors_stay_under_a_resting_mouse_although_a_message_passes_there() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    browser.press("Shift+S").await?;
    let seam = thing("Grip(Seam(3))");
    let at = browser.resting_place(&seam, "").await?;
    let [x, y] = at;
    let has_message = format!(
        "(window.lab.run('run 500us'), window.lab.drawn())
            .then(() => !!document.elementFromPoint({x}, {y}).closest('[data-thing^=Packet]'))"
    );
    browser.until(&has_message).await?;

    let is_shown = format!("getComputedStyle(document.querySelector(\"{seam}\")).opacity === '1'");
    let rest_at = async |[x, y]: [i64; 2]| {
        let hover = json!({ "type": "mouseMoved", "x": x, "y": y });
        browser.cdp("Input.dispatchMouseEvent", hover).await?;
        run(&browser, "run 5ms").await?;
        // the browser takes a frame to notice what has changed under the mouse
        for _ in 0..3 {
            browser.drawn().await?;
        }
        browser.eval(&is_shown).await
    };
    assert_eq!(rest_at(at).await?, true);
    assert_eq!(rest_at([1, y]).await?, false);
    assert_eq!(rest_at(at).await?, true);
    browser.click_without_waiting(at).await?;
    has_run(&browser, "partition n1 n2 n3 | n4 n5").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_drag_that_is_cancelled_or_loses_its_target_does_nothing() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    run(&browser, "put pet cat; put pet dog; partition n1 n2 | n3 n4 n5").await?;
    browser.press("Shift+S").await?;
    let place = async |id: &str| browser.resting_place(&thing(id), "").await;
    browser.tap(Hand::Mouse, &thing("Number(Revision, 2)"), "").await?;
    browser.tap(Hand::Mouse, ".popover button", EN.play.compact_to_here).await?;
    let way = [place("Grip(Revision(Compact))").await?, place("Number(Revision, 3)").await?];
    browser.hold(Hand::Mouse, &way).await?;
    browser.sees(".composer .preview", "pet=cat").await?;
    assert_eq!(
        browser.eval("document.querySelector('.prompt input').value").await?,
        "compaction 3"
    );
    browser.press("Escape").await?;
    browser.let_go(Hand::Mouse, way[1]).await?;
    browser
        .until("document.querySelector('.at-rows .prompt input').value === 'compaction 2'")
        .await?;

    let way = [place("n1/Member").await?, place("n4/Member").await?];
    browser.hold(Hand::Mouse, &way).await?;
    browser.sees(&thing("Grip(Code)"), "partition n1 n3 n4 n5 | n2").await?;
    run(&browser, "heal").await?;
    browser.until(&format!("!document.querySelector(\"{}\")", thing("Grip(Code)"))).await?;
    browser.let_go(Hand::Mouse, way[1]).await?;
    browser.tap(Hand::Mouse, &thing("Number(Revision, 2)"), "").await?;
    browser.sees(".at-rows .popover", "made revision 2: put pet cat").await?;
    browser.sees(&thing("Grip(Halo(11))"), "").await?;
    has_run(&browser, "heal").await?;
    browser.assert_quiet().await?;
    assert_eq!(browser.faults(LEAST).await?, [""; 0]);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_line_across_the_ring_in_a_presentation_is_a_detour() -> Answer {
    let (_site, browser) = arrive(PROJECTOR.0, "#lesson=11-one-bit.3&hall").await?;
    browser.sees(".lesson h2", "").await?;
    let [_, top] = browser.resting_place(&thing("n1/Member"), "").await?;
    let [_, lower] = browser.resting_place(&thing("n2/Member"), "").await?;
    let before = browser.eval("window.lab.digest()").await?;
    let way = [1880, 100].map(|x| [x, (top + lower) / 2]);
    browser.hold(Hand::Mouse, &way).await?;
    browser.let_go(Hand::Mouse, way[1]).await?;
    has_run(&browser, "partition").await?;
    for control in [".detour button", ".client-card p.request"] {
        browser.assert_in_sight(control, "").await?;
    }
    browser.press("PageDown").await?;
    browser
        .until(&format!("!document.querySelector('.detour') && window.lab.digest() === {before}"))
        .await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_watcher_and_a_lease_inside_a_member_can_be_stopped() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    browser.press("2").await?;
    run(
        &browser,
        "put pet cat --endpoints=n2; c2: watch pet --endpoints=n2; lease grant 10; run 500ms",
    )
    .await?;
    for (selector, text, command) in [
        ("[data-thing^='n2/'][data-thing*='Watcher(']", "c2", ""),
        (".pointed button", EN.play.stop_reading, "pause c2"),
        (".pointed button", EN.play.read_on, "resume c2"),
        ("[data-thing^='n2/Lease(']", "", ""),
        (".pointed button", EN.play.renew, "c3: lease keep-alive"),
        (".pointed button", EN.play.stop_renewing, "pause c3"),
    ] {
        browser.tap(Hand::Mouse, selector, text).await?;
        has_run(&browser, command).await?;
        run(&browser, "run 500ms").await?;
    }
    browser.tap(Hand::Mouse, ".skip-wait", "expiry").await?;
    browser.until("!document.querySelector('.skip-wait')").await?;
    run(&browser, "run 500ms").await?;
    assert_eq!(browser.eval("window.lab.run('lease list').text").await?, "found 0 leases");
    browser.assert_quiet().await
}
