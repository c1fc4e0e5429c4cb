package main

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"sort"
	"strings"
)

// The fields of a step that the server's answer fills.
var answerFields = []string{"resp", "error", "recv", "status", "body", "stream", "names", "succeeded_before_failure", "watch_recv"}

// isAnswerField: in a gateway step "stream" is an answer, in a watch step it
// is the name of the stream.
func isAnswerField(step Obj, key string) bool {
	if key == "stream" {
		return step.Has("method")
	}
	for _, k := range answerFields {
		if k == key {
			return true
		}
	}
	return false
}

func isAnswered(step Obj) bool {
	for _, f := range step {
		if isAnswerField(step, f.Key) {
			return true
		}
	}
	return false
}

func answerOf(step Obj) Obj {
	o := Obj{}
	for _, f := range step {
		if isAnswerField(step, f.Key) {
			o = append(o, f)
		}
	}
	return o
}

// leftOut names what three steps in transcripts/3.5.16 leave out of resp,
// although the real server sends it.
var leftOut = map[string]string{"alarm 5": "header", "auth 36": "members", "auth 37": "leader"}

// answered puts a new answer where the recorded one stood, with the same parts
// masked.
func answered(rec Obj, ans answer) Obj {
	old := answerOf(rec)
	if part := leftOut[rec.Str("suite")+" "+fmt.Sprint(rec.Get("seq"))]; part != "" {
		if resp, ok := ans.Get("resp").(Obj); ok {
			ans.Set("resp", resp.without(part))
		}
	}
	fresh := answer{}
	for _, f := range ans {
		v := f.Val
		if old.Has(f.Key) {
			v = mask(old.Get(f.Key), v)
		}
		fresh = append(fresh, Field{f.Key, v})
	}
	// Some recordings list streams on which nothing came, some do not.
	if old.Has("watch_recv") && !fresh.Has("watch_recv") {
		fresh = append(fresh, Field{"watch_recv", quietStreams(old.Get("watch_recv").(Obj))})
	}
	if rec.Str("suite") == "alarm" && text(old) != "" && !strings.Contains(text(old), `"revision": `) {
		fresh = volatileRevision(fresh).(Obj)
	}
	out := Obj{}
	placed := len(old) == 0
	for _, f := range rec {
		if !isAnswerField(rec, f.Key) {
			out = append(out, f)
			continue
		}
		if f.Key != "watch_recv" && !placed {
			for _, a := range fresh {
				if a.Key != "watch_recv" {
					out = append(out, a)
				}
			}
			placed = true
		}
		if f.Key == "watch_recv" {
			out = append(out, Field{f.Key, fresh.Get(f.Key)})
		}
	}
	for _, a := range fresh {
		if !out.Has(a.Key) || a.Key == "stream" && !rec.Has("stream") && !out.Has("stream") {
			out = append(out, a)
		}
	}
	return out
}

func quietStreams(recorded Obj) Obj {
	o := Obj{}
	for _, f := range recorded {
		o = append(o, Field{f.Key, []any{}})
	}
	return o
}

// volatileRevision masks the revisions of headers: the alarm suite writes
// until the disk quota is reached, which depends on the layout of pages.
func volatileRevision(v any) any {
	switch v := v.(type) {
	case Obj:
		o := Obj{}
		for _, f := range v {
			if f.Key == "header" {
				o = append(o, Field{f.Key, Obj{{"revision", "(volatile)"}}})
				continue
			}
			o = append(o, Field{f.Key, volatileRevision(f.Val)})
		}
		return o
	case []any:
		l := []any{}
		for _, x := range v {
			l = append(l, volatileRevision(x))
		}
		return l
	}
	return v
}

var maskInText = regexp.MustCompile(`\((volatile|generated)[^)]*\)`)

// mask hides in a new answer what the recorded one hides in the same place.
func mask(rec, got any) any {
	switch r := rec.(type) {
	case string:
		if r == "*" || maskInText.MatchString(r) && maskFits(r, got) {
			return r
		}
	case Obj:
		if most := r.Get("remaining_at_most"); most != nil {
			n, ok := got.(json.Number)
			limit, _ := most.(json.Number).Int64()
			if left, err := n.Int64(); ok && err == nil && left <= limit && left > limit-60 {
				return r
			}
			return got
		}
		g, ok := got.(Obj)
		if !ok {
			return got
		}
		o := Obj{}
		for _, f := range g {
			v := f.Val
			if r.Has(f.Key) {
				v = mask(r.Get(f.Key), v)
			}
			o = append(o, Field{f.Key, v})
		}
		return o
	case []any:
		g, ok := got.([]any)
		if !ok {
			return got
		}
		l := []any{}
		for i, x := range g {
			if i < len(r) {
				x = mask(r[i], x)
			}
			l = append(l, x)
		}
		return l
	}
	return got
}

// maskFits compares the text around a mask.
func maskFits(masked string, got any) bool {
	s, ok := got.(string)
	if !ok {
		return masked[0] == '(' // a number, all of it masked
	}
	parts := maskInText.Split(masked, -1)
	for i := range parts {
		parts[i] = regexp.QuoteMeta(parts[i])
	}
	return regexp.MustCompile("^" + strings.Join(parts, ".*") + "$").MatchString(s)
}

// isProgress recognizes a periodic progress notification: a header and the id
// of the watcher. (Those that were asked for have the id -1.)
func isProgress(message any) bool {
	m := message.(Obj)
	return m.Has("header") && len(m.without("watch_id")) == 1 && watchID(m) >= 0
}

// comparable leaves out what depends on the moment: streams on which nothing
// came, and periodic progress notifications except the first in a "(wait)".
func comparable(step Obj) Obj {
	o := answerOf(step)
	recv, ok := o.Get("watch_recv").(Obj)
	if !ok {
		return o
	}
	some := Obj{}
	for _, f := range recv {
		list := []any{}
		for i, m := range f.Val.([]any) {
			if isProgress(m) && (step.Str("api") != "(wait)" || i > 0 && equal(m, f.Val.([]any)[i-1])) {
				continue
			}
			list = append(list, m)
		}
		if len(list) > 0 {
			some = append(some, Field{f.Key, list})
		}
	}
	rest := Obj{}
	for _, f := range o {
		if f.Key != "watch_recv" {
			rest = append(rest, f)
		} else if len(some) > 0 {
			rest = append(rest, Field{f.Key, some})
		}
	}
	return rest
}

// check compares new transcripts with the recorded ones, step by step.
func check(args []string) error {
	f := flag.NewFlagSet("check", flag.ExitOnError)
	recorded := f.String("recorded", "", "folders of recordings, with commas between")
	verbose := f.Bool("v", false, "print the steps that differ")
	_ = f.Parse(args)
	for _, folder := range strings.Split(*recorded, ",") {
		files, _ := filepath.Glob(filepath.Join(folder, "*.jsonl"))
		for _, file := range files {
			name := filepath.Base(file)
			old, err := readSteps(file)
			if err != nil {
				return err
			}
			fresh, err := readSteps(filepath.Join(f.Arg(0), name))
			if os.IsNotExist(err) {
				continue
			} else if err != nil {
				return err
			}
			differ := 0
			for i := range old {
				if i < len(fresh) && equal(comparable(old[i]), comparable(fresh[i])) {
					continue
				}
				differ++
				if *verbose && i < len(fresh) {
					fmt.Printf("  %v %s %s\n    recorded %.1500s\n    now      %.1500s\n", old[i].Get("seq"), old[i].Str("api"), text(requestOf(old[i])), text(comparable(old[i])), text(comparable(fresh[i])))
				}
			}
			if differ == 0 {
				fmt.Printf("%-28s equal (%d steps)\n", name, len(old))
			} else {
				fmt.Printf("%-28s %d of %d steps differ\n", name, differ, len(old))
			}
		}
	}
	return nil
}

func requestOf(step Obj) any {
	for _, k := range []string{"req", "send"} {
		if step.Has(k) {
			return step.Get(k)
		}
	}
	return Obj{}
}

// diff lists the steps at which a version answers differently from the base.
// RUNS/VERSION/1 and RUNS/VERSION/2 hold two runs; a step whose two answers
// differ is unstable and goes to a list of its own.
func diff(args []string) error {
	f := flag.NewFlagSet("diff", flag.ExitOnError)
	base := f.String("base", "3.5.16", "version to compare with")
	runs := f.String("runs", "runs", "folder of the runs")
	out := f.String("out", "differences.jsonl", "file for the differences")
	unstable := f.String("unstable", "unstable.jsonl", "file for the steps that are not stable")
	hashes := f.String("hash-revisions", "", "file for the steps whose only difference is the field hash_revision")
	_ = f.Parse(args)
	files, _ := filepath.Glob(filepath.Join(*runs, *base, "1", "*.jsonl"))
	sort.Strings(files)
	var differences, onlyHash, shaky []Obj
	for _, file := range files {
		name := filepath.Base(file)
		versions := append([]string{*base}, f.Args()...)
		steps := map[string][2][]Obj{}
		longest := []Obj{}
		for _, v := range versions {
			var two [2][]Obj
			for i := range two {
				two[i], _ = readSteps(filepath.Join(*runs, v, fmt.Sprint(i+1), name))
			}
			steps[v] = two
			if len(two[0]) > len(longest) {
				longest = two[0]
			}
		}
		for i, step := range longest {
			answers := map[string]Obj{}
			steady := true
			for _, v := range versions {
				one, two := at(steps[v][0], i), at(steps[v][1], i)
				answers[v] = one
				if !equal(one, two) {
					steady = false
					shaky = append(shaky, Obj{{"file", name}, {"seq", step.Get("seq")}, {"api", step.Str("api")}, {"version", v}, {"first", one}, {"second", two}})
				}
			}
			line := Obj{{"file", name}, {"seq", step.Get("seq")}}
			if step.Has("api") {
				line = append(line, Field{"api", step.Str("api")})
			} else {
				line = append(line, Field{"method", step.Str("method")}, Field{"path", step.Str("path")})
			}
			line = append(line, Field{"req", requestOf(step)}, Field{*base, short(answers[*base])})
			differs, hashOnly := false, true
			for _, v := range f.Args() {
				if equal(answers[v], answers[*base]) {
					continue
				}
				differs = true
				hashOnly = hashOnly && equal(withoutHashRevision(answers[v]), answers[*base])
				if answers[v].Has("names") {
					line = append(line, Field{v, namesChanged(answers[*base], answers[v])})
				} else {
					line = append(line, Field{v, short(answers[v])})
				}
			}
			switch {
			case !differs || !steady:
			case hashOnly && *hashes != "":
				onlyHash = append(onlyHash, line)
			default:
				differences = append(differences, line)
			}
		}
	}
	if err := writeSteps(*out, differences); err != nil {
		return err
	}
	fmt.Printf("%d steps differ, %d more by hash_revision only, %d answers are not stable\n", len(differences), len(onlyHash), len(shaky))
	if *hashes != "" {
		if err := writeSteps(*hashes, onlyHash); err != nil {
			return err
		}
	}
	return writeSteps(*unstable, shaky)
}

// withoutHashRevision leaves out the field that 3.6 added to HashKV.
func withoutHashRevision(v any) any {
	switch v := v.(type) {
	case Obj:
		o := Obj{}
		for _, f := range v {
			if f.Key != "hash_revision" {
				o = append(o, Field{f.Key, withoutHashRevision(f.Val)})
			}
		}
		return o
	case []any:
		l := []any{}
		for _, x := range v {
			l = append(l, withoutHashRevision(x))
		}
		return l
	}
	return v
}

// namesChanged shows a long list of names as what came and what went.
func namesChanged(base, now Obj) Obj {
	missing := func(a, b Obj) []any {
		there, _ := b.Get("names").([]any)
		l := []any{}
		list, _ := a.Get("names").([]any)
		for _, x := range list {
			found := false
			for _, y := range there {
				found = found || x == y
			}
			if !found {
				l = append(l, x)
			}
		}
		return l
	}
	return Obj{{"status", now.Get("status")}, {"added", missing(now, base)}, {"removed", missing(base, now)}}
}

func at(steps []Obj, i int) Obj {
	if i >= len(steps) {
		return Obj{{"missing", true}}
	}
	return comparable(steps[i])
}

// short leaves out the name of the only part, as differences.jsonl does.
func short(ans Obj) any {
	if len(ans) == 1 && (ans[0].Key == "resp" || ans[0].Key == "error" || ans[0].Key == "watch_recv") {
		return ans[0].Val
	}
	return ans
}
