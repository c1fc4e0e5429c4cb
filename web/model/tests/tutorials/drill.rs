//! The lines around etcdctl in a Kubernetes drill are refused clearly, and name the lab's way.

use super::{actions, enter, start, store};
use crate::support::tab::{Tab, lesson};
use model::{
    state::{
        lab::terminal::scrollback::{KUBERNETES_LESSONS, LineKind},
        msg::Msg,
    },
    text::Words,
};

const MANIFEST: &str = "/etc/kubernetes/manifests/etcd.yaml";

#[test]
fn watch_in_front_of_a_program_starts_no_watcher() {
    let mut tab = start();
    for (line, answer) in [
        ("watch crictl ps", "crictl can only reach the members"),
        ("watch kubectl get pods", "there's no Kubernetes here"),
        ("watch kubectl -n kube-system get pods", "there's no Kubernetes here"),
        ("watch 'docker ps | grep etcd'", "docker can only reach the members"),
        ("watch sudo crictl ps -a", "crictl can only reach the members"),
        ("watch /usr/bin/kubectl get pods", "there's no Kubernetes here"),
        ("watch ps aux", "no program called ps"),
        ("watch systemctl is-active etcd", "watch ran the command 3 times"),
        ("watch du -sh /var/lib/etcd", "watch ran the command 3 times"),
    ] {
        let shown = enter(&mut tab, line);
        assert!(shown.contains(answer) && actions(&tab).is_empty(), "{line}: {shown}");
    }
}

#[test]
fn a_key_with_the_name_of_a_program_can_still_be_watched() {
    for line in [
        "etcdctl watch kubectl get",
        "./etcdctl watch kubectl get",
        "watch docker",
        "watch docker --prefix",
        "watch docker -w json",
        "watch cat dog",
    ] {
        let mut tab = start();
        tab.type_line(line);
        let watch = &line[line.find("watch").expect("a watch")..];
        assert_eq!(actions(&tab), [watch], "{:?}", tab.terminal());

        let link = tab.share();
        assert_eq!(actions(&tab.beside(&link)), [watch]);
    }
}

#[test]
fn an_editor_is_refused_and_not_looked_up() {
    let mut tab = start();
    for (line, answer) in [
        (&*format!("vi {MANIFEST}"), "restart n1 --FLAG=VALUE"),
        (&format!("sudo nano {MANIFEST}"), "restart n1 --FLAG=VALUE"),
        ("vim etcd.yaml", "restart n1 --FLAG=VALUE"),
        ("code etcd.conf.yml", "restart n1 --FLAG=VALUE"),
        ("emacs backup.sh", "cat > FILE <<EOF"),
        ("nano", "cat > FILE <<EOF"),
    ] {
        assert!(!tab.state.stage.lab.is_question(line), "{line}");
        let shown = enter(&mut tab, line);
        assert!(shown.contains("there's no editor here") && shown.contains(answer), "{shown}");
    }
    assert!(enter(&mut tab, &format!("less {MANIFEST}")).contains("no program called less"));
    assert!(tab.state.stage.lab.is_question("view the log of a member"));
}

#[test]
fn after_a_restore_each_way_to_the_manifest_names_a_line_that_brings_the_key_back() {
    for line in [
        &*format!("sed -i 's#/var/lib/etcd#/var/lib/new#' {MANIFEST}"),
        &format!("vi {MANIFEST}"),
        &format!("cat {MANIFEST}"),
        "sudo systemctl restart kubelet",
        "systemctl daemon-reload",
    ] {
        let mut tab = start();
        tab.script("put a 1; snapshot save b.db --endpoints=n1; del a");
        tab.script("etcdutl snapshot restore b.db --data-dir /var/lib/new");

        let shown = enter(&mut tab, line);
        let (_, way_on) = shown.split_once(", type ").expect(&shown);
        assert!(way_on.trim().ends_with("restart n1 --data-dir=/var/lib/new"), "{shown}");
        enter(&mut tab, way_on);
        tab.script("run 4s");
        assert_eq!(store(&mut tab), "a 1", "{:?}", tab.terminal());
    }
}

#[test]
fn brackets_around_an_ipv4_address_get_a_warning_and_lead_to_the_same_member() {
    let mut tab = start();
    enter(&mut tab, "ssh controlplane true");
    let shown = enter(&mut tab, "etcdctl --endpoints=https://[127.0.0.1]:2379 put a 1");
    assert!(
        shown.contains("leaves out the brackets") && shown.contains("forwarded to n1"),
        "{shown}"
    );

    enter(&mut tab, "get a --endpoints=10.0.0.3:2379");
    enter(&mut tab, "ETCDCTL_ENDPOINTS=http://[10.0.0.3]:2379 etcdctl get a");
    assert_eq!(actions(&tab)[2], "get --endpoints=http://127.0.0.1:23793 a");
}

#[test]
fn a_variable_in_front_of_a_line_does_not_name_its_step() {
    for line in ["ETCDCTL_API=3 etcdctl put a 1", "ETCDCTL_X='b c' c2: put a 1"] {
        let mut tab = start();
        tab.send(Msg::Pause);
        tab.type_line(line);
        let moment = tab.state.stage.lab.timeline().acts()[0].moment;
        let step = tab.state.stage.lab.steps().all().iter().find(|step| step.moment == moment);
        assert_eq!(model::text::Words::EN.step_title(step.expect("the request")), "put", "{line}");
    }
}

#[test]
fn kubectl_says_that_there_is_no_kubernetes_and_offers_its_lessons() {
    let mut tab = start();
    let offers = |tab: &Tab| {
        let lines = tab.state.stage.lab.terminals.scrollback.lines().iter();
        lines.filter(|line| line.kind == LineKind::KubernetesLessons).count()
    };
    let refused = ["kubectl get pods", "kubectl apply -f pod.yaml", "kubectl", "kubectl start n1"];
    for (line, count) in refused.into_iter().zip(1..) {
        let shown = enter(&mut tab, line);
        assert!(shown.contains("there's no Kubernetes here"), "{line}: {shown}");
        assert_eq!(offers(&tab), count, "{line}");
    }
    assert!(enter(&mut tab, "kubectl exec n1 -- etcdctl put a 1").contains("OK"));
    assert_eq!(offers(&tab), refused.len());

    let titles = KUBERNETES_LESSONS.map(|name| lesson(name).title.clone());
    assert_eq!(titles, Words::EN.terminal.kubernetes_lessons);
}
