//! The course's page, its programs, the lecture, and homework with a teacher's own lesson.

use e2e::{
    Browser, Scheme, Site,
    browser::Answer,
    lab::{READY, led, run},
    level::{learn, share, show},
    sight::PROJECTOR,
    story::{click, type_line},
    words::EN,
};
use engine::etcd::etcdctl::example::Recipe;
use serde_json::Value;

/// The rectangle of a slide's picture.
const PICTURE: &str = "(({ x, y, width, height }) => [x, y, width, height].map(Math.round))
    (document.querySelector('.middle').getBoundingClientRect())";

fn has(what: &str) -> String {
    format!("!!document.querySelector('{what}')")
}

fn has_text(what: &str, text: &str) -> String {
    format!(
        "[...document.querySelectorAll('{what}')].some(it => it.textContent.includes({}))",
        Value::from(text)
    )
}

/// Presses PageDown, and skips to the end of a result that this starts. On a slow machine, it could end unseen between two presses.
pub(super) async fn page_down(browser: &Browser) -> Answer {
    browser.press("PageDown").await?;
    let skip = "document.querySelector('.lesson:has(.choice-row button:disabled) .see')?.click()";
    browser.act(skip).await
}

async fn opened(site: &Site, address: &str) -> Answer<Browser> {
    let browser = Browser::start().await?;
    browser.open(&format!("{}{address}", site.url)).await?;
    browser.until(READY).await?;
    Ok(browser)
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_remote_control_steps_through_the_lecture_and_shows_every_result() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.viewport(PROJECTOR.0).await?;
    browser.prefers(Scheme::Light, true).await?;
    browser.open(&site.url).await?;
    learn(&browser, "teachers").await?;
    browser.point_and_click(".learn a", EN.learn.lecture).await?;
    browser.until(&has("[data-present] .lesson")).await?;
    let steps = browser.eval("document.querySelectorAll('.dot').length").await?;
    let steps: usize = serde_json::from_value(steps)?;
    let place = "[[...document.querySelectorAll('.dot')].findIndex(it => it.ariaCurrent) + 1,
        !!document.querySelector('.lesson:has(.predict) .see'), !!document.querySelector('.choice-row.true')]";
    let (mut seen, mut questions, mut results) = (vec![], vec![], vec![]);
    let mut moved = Vec::new();
    let first_picture = browser.eval(PICTURE).await?;
    for _ in 0..5 * steps {
        let now = browser.eval(place).await?;
        let (step, is_question, is_result): (usize, bool, bool) = serde_json::from_value(now)?;

        assert_eq!(browser.faults(PROJECTOR.1).await?, [""; 0], "step {step}");
        moved.extend((browser.eval(PICTURE).await? != first_picture).then_some(step));
        seen.push(step);
        questions.extend(is_question.then_some(step));
        results.extend(is_result.then_some(step));
        page_down(&browser).await?;
        if step == steps {
            break;
        }
    }
    [&mut seen, &mut questions, &mut results, &mut moved].into_iter().for_each(Vec::dedup);
    assert_eq!(seen, (1..=steps).collect::<Vec<_>>());
    assert_eq!(moved, [0; 0], "the picture keeps its rectangle");
    assert!(questions == results && questions.len() > 15, "{questions:?} and {results:?}");
    // the recap comes before its pictures, and after the last question
    browser.press("PageUp").await?;
    browser.sees(".recap .learned", "majority").await?;
    browser.press("PageUp").await?;
    browser.sees(".see", "").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_what_if_leaves_the_picture_of_a_slide_in_its_place() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.viewport(PROJECTOR.0).await?;
    browser.prefers(Scheme::Light, true).await?;
    for step in [2, 4, 8, 24] {
        browser.open("about:blank").await?;
        browser.open(&format!("{}#lesson=how-etcd-works.{step}&hall", site.url)).await?;
        browser.sees(".slide .scene", "").await?;
        let picture = browser.eval(PICTURE).await?;

        browser.press("/").await?;
        type_line(&browser, "get pet --endpoints=n2 --consistency=s").await?;
        browser.sees(".news", EN.play.what_if).await?;
        assert_eq!(browser.eval(PICTURE).await?, picture, "step {step}");
        assert_eq!(browser.faults(PROJECTOR.1).await?, [""; 0], "step {step}");
    }
    browser.assert_quiet().await
}

/// Clicks a button that copies a link, and returns the link's part after the page's address.
async fn copied(browser: &Browser, button: &str) -> Answer<String> {
    browser
        .eval(
            "{ window.link = ''; navigator.clipboard.writeText = async text => { link = text; }; }",
        )
        .await?;
    if button == EN.page.share {
        share(browser).await?
    } else {
        click(browser, button).await?
    }
    browser.until("!!window.link").await?;
    Ok(browser.eval("new URL(link).hash").await?.as_str().unwrap_or_default().into())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn homework_on_a_teachers_own_lesson_comes_back_with_its_ticks() -> Answer {
    let lesson = "---\ntitle: Homework\nminutes: 5\ncluster: 3 --seed=7\n---\n## Miss a write\n\
        lab: run until leader; run 1s\ngoal: Let n2 miss a write.\n- key size = 7 at n1 :: n1 has it\n\
        - key size gone at n2 :: n2 doesn't\nsolution: isolate n2; put size 7 --endpoints=n1; run 200ms\n";
    let site = Site::start();
    let teacher = opened(&site, "").await?;
    let drop = format!(
        "{{ const dataTransfer = new DataTransfer(); dataTransfer.items.add(new File([{}], 'mine.md'));
            dispatchEvent(new DragEvent('drop', {{ dataTransfer }})); }}",
        Value::from(lesson)
    );
    teacher.eval(&drop).await?;
    teacher.until(&has(".goal")).await?;
    teacher.eval("addEventListener('beforeprint', () => { window.paper = document.querySelector('.handout').textContent; })").await?;
    teacher.cdp("Page.printToPDF", serde_json::json!({})).await?;
    teacher
        .until(&format!(
            "paper.includes({:?}) && !document.querySelector('.handout')",
            EN.print.way
        ))
        .await?;
    let homework = copied(&teacher, EN.page.share).await?;
    for is_shown in [false, true] {
        let student = opened(&site, &homework).await?;
        student
            .until(&format!(
                "{} && {}",
                has_text(".lesson header", "Homework"),
                has(".goal:not(.done)")
            ))
            .await?;
        if is_shown {
            click(&student, EN.lesson.solution).await?;
        } else {
            run(&student, "crash n2; restart n2; isolate n2; put size 7 --endpoints=n1; run 200ms")
                .await?;
        }
        student.until(&has(".goal.done")).await?;
        let answer = copied(&student, EN.lesson.answer).await?;
        teacher.open("about:blank").await?;
        teacher.open(&format!("{}{answer}", site.url)).await?;
        teacher
            .until(&format!("{} && {}", has_text(".lesson header", "Homework"), has(".goal.done")))
            .await?;
        assert_eq!(teacher.eval(&has_text(".goal", EN.lesson.was_shown)).await?, is_shown);
        student.assert_quiet().await?;
    }
    teacher.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_course_continues_where_you_stopped_and_a_search_opens_the_step() -> Answer {
    let site = Site::start();
    let browser = opened(&site, "#lesson=04-deleted.3").await?;
    browser.until(&has(".lesson")).await?;
    browser.open("about:blank").await?;
    browser.open(&site.url).await?;
    browser.sees(".door", EN.learn.continue_lesson).await?;
    click(&browser, EN.learn.name).await?;
    browser.until(&has_text(".way-on", "step 3 of 5")).await?;
    browser.assert_no_barriers("the course").await?;
    browser.point_and_click(".way-on button", EN.learn.go_on).await?;
    browser.until("location.hash === '#lesson=04-deleted.3'").await?;
    click(&browser, EN.learn.name).await?;
    browser.press("/").await?;
    browser.assert_focus(".learn .seek").await?;
    browser.driver.active_element().await?.send_keys("when is a WAL segment deleted").await?;
    browser.until(&has_text(".catalogue li:first-child", "When a segment is deleted")).await?;
    browser.eval("document.querySelector('.catalogue button').click()").await?;
    browser.until("location.hash === '#lesson=25-segments.4'").await?;
    browser.eval("location.hash = '#lesson=16-leases.3'").await?;
    browser.until(&has_text(".in-use > h2", "Xline")).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn two_buttons_show_a_programs_mistake_in_your_own_cluster() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    show(&browser, "programs").await?;
    browser.point_and_click("[data-picker=program]", "").await?;
    browser.point_and_click(".popover button", EN.program_menus.recipe(Recipe::Discovery)).await?;
    browser.until(&has_text(".program-code", &EN.programs.program("B"))).await?;
    click(&browser, EN.program_menus.whole_code).await?;
    browser.until("document.querySelectorAll('.go-code .here').length === 2").await?;
    browser.sees(".go-code .here", "for range alive").await?;
    browser.assert_no_barriers("the Go code").await?;
    browser.press("Escape").await?;
    click(&browser, EN.program_menus.fault(Recipe::Discovery)).await?;
    browser.until(&has_text(".say h1", &EN.programs.mistaken(2))).await?;
    browser.until(&has_text(".programs", EN.programs.expired)).await?;
    browser.assert_no_barriers("what programs hold").await?;
    browser.point_and_click(".programs [role=button]", EN.programs.beliefs).await?;
    browser.until(&has_text(".programs", &EN.programs.lease_ends(2))).await?;
    browser.assert_no_barriers("programs").await?;
    browser.assert_quiet().await
}
