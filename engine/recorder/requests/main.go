// Replayer performs recorded sessions again on a real etcd and writes down how
// that server answers.
//
//	replayer record -etcd FILE -version 3.6.17 -out FOLDER TRANSCRIPT...
//	replayer check  -recorded FOLDER[,FOLDER] NEW_FOLDER
//	replayer diff   -base 3.5.16 -runs FOLDER -out differences.jsonl VERSION...
//
// A transcript without answers (a new suite) is performed the same way.
package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"time"
)

func main() {
	if len(os.Args) < 2 {
		fmt.Fprintln(os.Stderr, "usage: replayer record|check|diff ...")
		os.Exit(2)
	}
	var err error
	switch os.Args[1] {
	case "record":
		err = record(os.Args[2:])
	case "check":
		err = check(os.Args[2:])
	case "diff":
		err = diff(os.Args[2:])
	default:
		err = fmt.Errorf("unknown command %q", os.Args[1])
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "replayer:", err)
		os.Exit(1)
	}
}

// The flags of the suites in transcripts/3.5.16. Other suites have theirs in a
// first step "(setup)".
var suiteFlags = map[string][]string{
	"alarm":          {"--quota-backend-bytes=400000"},
	"watch_progress": {"--watch-progress-notify-interval=1s"},
}

func record(args []string) error {
	f := flag.NewFlagSet("record", flag.ExitOnError)
	binary := f.String("etcd", "", "the server's program")
	version := f.String("version", "", "its version")
	out := f.String("out", "", "folder for the new transcripts")
	data := f.String("data", "data", "folder for the servers' data; emptied again")
	client := f.Int("client-port", 21000, "first client port")
	peer := f.Int("peer-port", 22000, "first peer port")
	servers := f.Int("servers", 2, "servers at the same time")
	_ = f.Parse(args)
	if err := os.MkdirAll(*out, 0o755); err != nil {
		return err
	}
	work := make(chan string)
	var wg sync.WaitGroup
	for i := 0; i < *servers; i++ {
		wg.Add(1)
		go func() {
			defer wg.Done()
			for file := range work {
				srv := &Server{binary: *binary, version: *version, name: "n1",
					dir:    filepath.Join(*data, fmt.Sprintf("%s-%d", *version, i)),
					client: *client + i*clientPorts, peer: *peer + i*peerPorts}
				started := time.Now()
				steps, err := replay(srv, file)
				if err != nil {
					fmt.Printf("%s %s: FAILED: %v\n", *version, filepath.Base(file), err)
				} else {
					fmt.Printf("%s %s: %d steps, %.1f s\n", *version, filepath.Base(file), len(steps), time.Since(started).Seconds())
				}
				if len(steps) > 0 {
					if err := writeSteps(filepath.Join(*out, filepath.Base(file)), steps); err != nil {
						fmt.Println(err)
					}
				}
			}
		}()
	}
	for _, file := range f.Args() {
		work <- file
	}
	close(work)
	wg.Wait()
	return nil
}

// replay performs one transcript on a fresh server. It returns the steps done,
// also when it fails half-way.
func replay(srv *Server, file string) ([]Obj, error) {
	recorded, err := readSteps(file)
	if err != nil || len(recorded) == 0 {
		return nil, err
	}
	suite := strings.TrimSuffix(filepath.Base(file), ".jsonl")
	srv.flags = suiteFlags[suite]
	if recorded[0].Str("api") == "(setup)" {
		list, _ := recorded[0].Get("flags").([]any)
		for _, x := range list {
			srv.flags = append(srv.flags, x.(string))
		}
	}
	if err := os.RemoveAll(srv.dir); err != nil {
		return nil, err
	}
	defer os.RemoveAll(srv.dir)
	s := &Session{srv: srv, servers: map[string]*Server{"n1": srv}, streams: map[string]*stream{}, background: map[string]chan answer{}}
	defer func() {
		for _, st := range s.streams {
			st.cancel()
		}
		for _, o := range s.servers {
			o.stop()
		}
	}()
	if err := srv.start(); err != nil {
		return nil, err
	}
	if s.names, err = srv.names(); err != nil {
		return nil, err
	}
	var done []Obj
	for _, rec := range recorded {
		ans, err := s.perform(rec)
		if err != nil {
			return done, fmt.Errorf("step %v: %w", rec.Get("seq"), err)
		}
		done = append(done, answered(rec, ans))
	}
	return done, nil
}
