package demo

import (
	"crypto/rand"
	"encoding/json"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
)

// State is what a demo folder remembers from one start to the next. It
// holds the tokens, so only its owner reads it.
type State struct {
	ID       string            `json:"id"`
	Ready    bool              `json:"ready"`           // founded, and the people are loaded
	Year     bool              `json:"year,omitempty"`  // founded with --year
	Tours    int               `json:"tours,omitempty"` // the toursVersion that founded it
	Password string            `json:"password"`
	Nodes    []*Node           `json:"nodes"`
	HomeCode string            `json:"homeCode,omitempty"` // of an invented request
	AppToken string            `json:"appToken,omitempty"` // of a hospital's program
	Cases    map[string]string `json:"cases"`              // key of an invented person: id of the case
	Rounds   []*round          `json:"rounds"`
	Moved    bool              `json:"moved,omitempty"` // a node listens elsewhere than the ledger says
}

// Node is one balai of the demo.
type Node struct {
	Code   string            `json:"code"`
	Name   string            `json:"name"`
	Zone   string            `json:"zone"`
	Listen string            `json:"listen"`
	People string            `json:"people"`
	Tokens map[string]string `json:"tokens"`           // by role
	Users  map[string]string `json:"users"`            // id of an account by role
	Closed bool              `json:"closed,omitempty"` // it hangs up on whoever dials it, as behind a router

	clock     string // file that moves its clock while it is founded
	recipient string // the public half of its recovery key, while it is being founded
	Peers     string `json:"-"` // file that says where to dial the others, if not where they are

	NoRelay bool `json:"-"` // it does not relay for others
	Nice    int  `json:"-"` // by how much its process gives way to the others

	Public string `json:"-"` // address of its public pages
}

// Town is how the first page calls a balai.
func (n *Node) Town() string { return townOf(n.Code) }

// round is one time that a story is played.
type round struct {
	Story    int               `json:"story"`
	Began    time.Time         `json:"began"`
	Step     int               `json:"step"` // steps that are done
	Done     bool              `json:"done"`
	Cases    map[string]string `json:"cases"`    // by the key of the person, where it began
	Handles  map[string]string `json:"handles"`  // the same cases in the ledger
	Handoffs map[string]string `json:"handoffs"` // by what the story calls them
	Owners   map[string]string `json:"owners"`   // where each handle must end
}

// Account is one role that every balai of the demo has.
type Account struct {
	role, login string
	file        string // of the token
	scopes      []string
	en          string    // the role in English
	day         [2]string // what such a day is about
}

// Accounts are the accounts of every balai.
var Accounts = []Account{
	{Worker, "peksos", "worker", []string{"read", "write", "handoff", "stepup"}, "social worker", [2]string{
		"Mengerjakan tugas, kasus, dan asrama.", "Works on tasks, cases and the dormitories.",
	}},
	{Head, "kepala", "head", []string{"read", "write", "handoff", "stepup"}, "head of the balai", [2]string{
		"Menjawab rujukan, dan menandatangani surat serta laporan bulanan.", "Answers referrals, and signs letters and the monthly report.",
	}},
	{"supervisor", "supervisor", "supervisor", []string{"read", "write", "handoff"}, "supervisor", [2]string{
		"Menyetujui rencana layanan, menjawab pengaduan, dan mengimpor daftar.", "Approves plans, answers complaints and imports registers.",
	}},
	{desk, "loket", "desk", []string{"read", "write"}, "front desk", [2]string{
		"Mendaftarkan orang yang datang.", "Registers whoever comes.",
	}},
	{"ppdp", "ppdp", "dpo", []string{"read"}, "privacy officer", [2]string{
		"Memeriksa siapa melihat apa, dan menangani permohonan subjek data serta insiden.",
		"Checks who saw what, and handles data subject requests and incidents.",
	}},
	{"auditor", "auditor", "auditor", []string{"read"}, "auditor", [2]string{
		"Membaca laporan dan jejak audit.", "Reads the reports and the audit trail.",
	}},
	{Admin, "admin", "admin", []string{"read", "node", "stepup"}, "IT", [2]string{
		"Memantau semua balai dan mengelola akun, tetapi tidak dapat membaca kasus.",
		"Watches the health of all balai and manages accounts, but cannot read cases.",
	}},
}

const (
	Head   = "kepala balai"
	Worker = "pekerja sosial"
	desk   = "petugas loket"
	Admin  = "admin it"
)

const stateFile = "state.json"

// behindRouter is the balai of the demo that nobody can dial.
const behindRouter = "BKS"

// Open reads the state of the folder, or begins one. A folder keeps its ports unless others are asked for.
func (d *Cluster) Open(portGiven bool) error {
	if err := openFolder(d.Dir); err != nil {
		return err
	}
	if err := d.lockFolder(); err != nil {
		return err
	}
	b, err := os.ReadFile(filepath.Join(d.Dir, stateFile))
	if err == nil {
		d.State = &State{}
		if err := json.Unmarshal(b, d.State); err != nil {
			return exit.Usagef("--dir", "%s: %v", stateFile, err)
		}
		if d.State.Ready {
			for i, n := range d.State.Nodes {
				if portGiven && d.Port != 0 {
					n.People = Loopback(d.Port + i)
				}
			}
			if err := d.replaceBusyPorts(); err != nil {
				return err
			}
			if err := d.readdress(); err != nil {
				return err
			}
			return d.save()
		}
	} else if !errors.Is(err, os.ErrNotExist) {
		return exit.Usagef("--dir", "%s", exit.Reason(err))
	}
	return d.begin()
}

// begin starts from nothing. What an earlier start left half done goes: all of
// it was made by this demo and holds nobody.
func (d *Cluster) begin() error {
	d.State = &State{ID: strings.ToLower(rand.Text()[:10]), Password: NewPassword(), Cases: map[string]string{}}
	if err := readTestdata("pilots.json", &d.State.Nodes); err != nil {
		return err
	}
	d.Node(behindRouter).Closed = d.program == nil
	for _, n := range d.State.Nodes {
		for _, p := range []string{d.Folder(n.Code), d.Folder(n.Code) + ".key", d.Folder(n.Code) + ".log", d.clockOf(n.Code)} {
			if err := os.RemoveAll(p); err != nil {
				return err
			}
		}
	}
	if err := os.RemoveAll(filepath.Join(d.Dir, bookmarksFile)); err != nil {
		return err
	}
	if err := d.ChoosePorts(); err != nil {
		return err
	}
	return d.save()
}

// NewPassword is one that nobody guesses and a person can type.
func NewPassword() string {
	s := strings.ToLower(rand.Text())
	return s[:5] + "-" + s[5:10] + "-" + s[10:15]
}

func (d *Cluster) save() error {
	b, err := json.MarshalIndent(d.State, "", "  ")
	if err != nil {
		return err
	}
	return files.Write(filepath.Join(d.Dir, stateFile), b, 0o600)
}

func (d *Cluster) Node(code string) *Node {
	for _, n := range d.State.Nodes {
		if n.Code == code {
			return n
		}
	}
	return nil
}

// PublishedNode is one node in demo.json.
type PublishedNode struct {
	Name   string            `json:"name"`
	Balai  string            `json:"balai"`
	URL    string            `json:"url"`
	Public string            `json:"public,omitempty"`
	PID    int               `json:"pid"`
	Dir    string            `json:"dir"`
	Listen string            `json:"listen"`
	Zone   string            `json:"zone"`
	Tokens map[string]string `json:"tokens"`
	Logins map[string]string `json:"logins"`
}

// publish writes demo.json, for programs that drive the demo.
func (d *Cluster) publish() error {
	out := struct {
		PID      int             `json:"pid"`
		Password string          `json:"password"`
		Nodes    []PublishedNode `json:"nodes"`
	}{os.Getpid(), d.State.Password, nil}
	logins := map[string]string{}
	for _, p := range Accounts {
		logins[p.role] = p.login
	}
	for _, n := range d.State.Nodes {
		c := d.process(n.Code)
		out.Nodes = append(out.Nodes, PublishedNode{
			Name:   n.Name,
			Balai:  n.Code,
			URL:    c.URL,
			Public: n.Public,
			PID:    c.Cmd.Process.Pid,
			Dir:    d.Folder(n.Code),
			Listen: n.Listen,
			Zone:   n.Zone,
			Tokens: n.Tokens,
			Logins: logins,
		})
	}
	b, err := json.MarshalIndent(out, "", "  ")
	if err != nil {
		return err
	}
	return files.Write(filepath.Join(d.Dir, "demo.json"), append(b, '\n'), 0o600)
}
