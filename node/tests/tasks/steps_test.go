package tasks_test

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// commands are the steps without a user. They act at SRK, or at the balai after an @.
var commands = map[string]func(w *world, b *nodetest.Balai, args string){
	"hire": func(w *world, b *nodetest.Balai, args string) { // LOGIN ROLE
		login, role, _ := strings.Cut(args, " ")
		w.vars[strings.TrimRight(login, "0123456789")] = string(b.Hire(login, domain.Role(role)))
	},
	"register": func(w *world, b *nodetest.Balai, name string) { w.vars[name] = string(w.openCase(b, "").ID) },
	"handover": func(w *world, _ *nodetest.Balai, id string) { w.vars["case"] = string(w.handOver(domain.CaseID(id))) },
	"renew":    func(_ *world, b *nodetest.Balai, _ string) { b.RenewTokens() },
	"start":    func(*world, *nodetest.Balai, string) {}, // as every command does
	"upload":   func(_ *world, b *nodetest.Balai, name string) { b.Upload("Nama;L/P\n" + name + ";P\n") },
	"import": func(w *world, b *nodetest.Balai, name string) {
		u := b.RunImport(b.Upload("Nama;L/P;Tanggal masuk\n" + name + ";P;13-02-2024\n"))
		w.vars["import"] = string(u.ID)
	},
	"absorb": func(w *world, b *nodetest.Balai, code string) { w.Merge(w.Of(code), b) },
	"correctzone": func(w *world, b *nodetest.Balai, _ string) {
		own, err := b.As("head").OwnProfile(w.T.Context())
		if err != nil {
			w.T.Fatal(err)
		}
		b.CorrectZone(map[string]string{"WIB": "WITA", "WITA": "WIB"}[own.Zone])
		b.WaitLevel()
		clear(w.users)
	},
	"restore": func(w *world, b *nodetest.Balai, _ string) {
		saved := b.Backup()
		b.Stop()
		b.RestoreSuspended(saved)
		b.Start()
		clear(w.users)
		w.vars["firstCode"] = b.ReviewCodes()[0]
	},
}

var stepSyntax = regexp.MustCompile(`^(?:([\w@]+): )?(\w+)(?:@(\w+))? ?(.*)$`)

func (w *world) do(text string, below []string) error {
	virtual.Sleep(50 * time.Millisecond) // what is written later has a later time
	m := stepSyntax.FindStringSubmatch(w.expand(text))
	login, verb, b, args := m[1], m[2], w.Of(cmp.Or(m[3], "SRK")), m[4]
	switch verb {
	case "store":
		return w.store(b, args)
	case "mkdir": // below the data folder
		return os.MkdirAll(filepath.Join(b.Dir, args), 0o700)
	case "after":
		return w.pass(args)
	}
	w.wake()
	if command := commands[verb]; command != nil {
		command(w, b, args)
		return nil
	}
	u := w.user(login)
	switch verb {
	case "task":
		return w.doTask(u, args, below)
	case "next":
		return w.doNextStep(u, below)
	case "page":
		path, fields, _ := strings.Cut(args, " ")
		return u.post(path, pairsOf(fields))
	}
	return eventually(func() error { return w.call(u, verb, args) })
}

// pass lets a duration go by. The nodes are off during a long one, which would cost processor time.
func (w *world) pass(duration string) error {
	span, err := time.ParseDuration(duration)
	if span >= time.Hour {
		for _, b := range w.Balai {
			w.stop(b)
		}
	}
	virtual.Sleep(span)
	return err
}

func (w *world) store(b *nodetest.Balai, args string) error {
	var change struct {
		Table     table.Name
		Owner, ID string
		Set       map[string]json.RawMessage
		Rows      []json.RawMessage // in place of Set, for a row that is a list
	}
	if err := json.Unmarshal([]byte(args), &change); err != nil {
		return err
	}
	w.stop(b)
	f, err := datadir.Open(datadir.Config{Dir: b.Dir, Key: "file:" + b.Dir + ".root", Tuning: datadir.Tuning{MinFree: 1}}, nil)
	if err != nil {
		return err
	}
	err = f.DB.Update(w.T.Context(), func(tx domain.Tx) error {
		if change.Rows != nil {
			return tx.Put(change.Table, change.Owner, change.ID, change.Rows)
		}
		row := map[string]json.RawMessage{}
		if _, err := tx.Get(change.Table, change.Owner, change.ID, &row); err != nil {
			return err
		}
		maps.Copy(row, change.Set)
		return tx.Put(change.Table, change.Owner, change.ID, row)
	})
	return errors.Join(err, f.Close())
}

func (w *world) call(u *user, method, args string) (err error) {
	args, wanted, _ := strings.Cut(args, " -> ")
	path, body, _ := strings.Cut(args, " ")
	path, versioned, isEdit := strings.Cut(path, "@")
	var answer any
	var version string
	if _, err := strconv.Atoi(versioned); err == nil {
		version = strconv.Quote(versioned)
	} else if isEdit {
		if version, err = u.call("GET", cmp.Or(versioned, path), "", "", new(any)); err != nil {
			return err
		}
	}
	if _, err := u.call(method, path, body, version, &answer); err != nil {
		return err
	}
	for want := range strings.FieldsSeq(wanted) {
		if at, value, isState := strings.Cut(want, "=="); isState {
			if got := field(answer, at); got != strings.ReplaceAll(value, "+", " ") {
				return fmt.Errorf("%s is %q", at, got)
			}
			continue
		}
		name, at, _ := strings.Cut(want, "=")
		w.vars[name] = field(answer, at)
		if w.vars[name] == "" {
			return fmt.Errorf("no %s in %.600s", at, fmt.Sprint(answer))
		}
	}
	return nil
}
