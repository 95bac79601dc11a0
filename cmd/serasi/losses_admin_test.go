package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// A desk is the IT admin of one balai. They know what has happened, and nothing of the program but what it prints.
type desk struct {
	nodetest.Admin
	diary
	d              *disaster
	home           string // their current folder
	earlier, later domain.CaseID

	hasFile, mayLackLater bool
	needsRestore, isBusy  bool
	isLost, isOff         bool
	isReverted            bool
	staysDisconnected     bool // as the program has asked
	needsNewInvitation    bool
	snapshotAt            time.Time // as the host of the virtual machine shows it

	screen    string // since the last answer
	line      string // that is being printed
	lines     int
	interrupt context.CancelFunc
	inviter   *desk
	firstLink string
	flags     []string // that the program has asked for
}

func (d *disaster) newDesk(b *nodetest.Balai) *desk {
	k := &desk{d: d, home: d.t.TempDir(), hasFile: d.hasFile, earlier: b.Open("Sebelum Cadangan", nil).ID}
	var medicine struct{ ID string }
	order := map[string]string{"name": "Parasetamol", "dose": "1 tablet", "prescriber": "dokter"}
	b.Must("worker", http.MethodPost, "/cases/"+string(k.earlier)+"/medicines", order, &medicine)
	k.medicine = medicine.ID
	k.Admin = nodetest.Admin{Balai: b, Sheet: b.Backup()}
	key, err := k.Officer().Lock([]byte("tiga perahu di teluk"))
	d.must(err)
	k.write("backup.age", k.Sheet.File())
	k.write("officer.key", key)
	k.write("officer.pass", []byte("tiga perahu di teluk"))
	k.write("officer.key.pub", []byte(k.Officer().PublicText()))
	return k
}

func (k *desk) write(name string, content []byte) string {
	path := filepath.Join(k.home, name)
	k.d.must(os.WriteFile(path, content, 0o600))
	return path
}

// workLastSeconds saves what may reach no backup peer before the loss.
func (k *desk) workLastSeconds() {
	kept := len(k.saves)
	k.work()
	k.struck = len(k.saves)
	k.moveTo(maybeNowhere, kept, k.struck)
}

func (k *desk) lose() {
	k.workLastSeconds()
	k.LoseDisk()
	k.d.must(os.Mkdir(filepath.Join(k.Dir, "lost+found"), 0o700)) // of the new file system
	k.needsRestore, k.isLost, k.mayLackLater = true, true, !k.d.hasPeers
}

// run types a command at the server, and returns its exit code.
func (k *desk) run(attended bool, args ...string) int {
	ctx, cancel := context.WithTimeout(k.d.t.Context(), 20*time.Minute)
	defer cancel()
	k.interrupt, k.screen = cancel, ""
	virtual.Sleep(time.Second) // a node that has just started may hear of its revert, and is reopened while the admin types
	k.d.Revive()               // as serasi run does
	k.d.t.Logf("%s$ serasi %s", k.Code, strings.Join(args, " "))
	a := newApp(append(args, "--lang=en", "--dir="+k.Dir), k, k, k)
	a.Attended = attended
	a.Machine = cli.Machine{Transport: virtual.Transport(k.d.t), WorkDir: k.home, Configure: func(cfg *datadir.Config) {
		key := cfg.Key
		*cfg = k.Config()
		cfg.Key = key
	}}
	code := a.Finish(a.Execute(ctx))
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		k.d.t.Fatalf("%s: the command waits, and has not said for what", k.Code)
	}
	return code
}

func (k *desk) settings() string {
	return "--config=" + k.write("serasi.yaml", fmt.Appendf(nil, "key: %s\nrehearsal: true\n", k.Config().Key))
}

// restore repeats the command, and does what each run ends with.
func (k *desk) restore() {
	k.isBusy = true
	defer func() { k.isBusy = false }()
	if k.isLost && k.d.scripted {
		k.run(false, "restore", filepath.Join(k.home, "backup.age"), k.settings(), "--recovery="+k.write("sheet", []byte(k.Sheet.RecoveryKey())))
	}
	for range 8 {
		code := k.run(true, append([]string{"restore", k.settings()}, k.flags...)...)
		ending := k.screen
		if strings.Contains(ending, "Start it: serasi") {
			k.Start()
		}
		k.work()
		if code == exit.OK {
			k.needsRestore, k.isLost = false, false
			k.d.tellOthers(ending)
			return
		}
		if !strings.Contains(ending, "repeat: serasi") {
			k.d.t.Fatalf("%s: the command does not say how to go on", k.Code)
		}
		if doubtsApproval.MatchString(ending) {
			k.d.t.Errorf("%s: the command doubts the invitation after the approval", k.Code)
		}
		k.needsNewInvitation = isRefused.MatchString(ending)
		k.follow(ending)
	}
	k.d.t.Fatalf("%s gives up", k.Code)
}

var (
	requestFile = regexp.MustCompile(`send them (\S+),`)
	isRefused   = regexp.MustCompile(`(has expired|cannot answer now)(?s:.*) new invitation`)
	silentPeer  = regexp.MustCompile(`but (\w+) does not answer and may have more.* by adding (--from \w+)`)

	doubtsApproval = regexp.MustCompile(`Approved\. Fetching(?s:.*)may have more: repeat.*\s+If the invitation was not taken`)
)

// follow does what an ending or a refusal says.
func (k *desk) follow(words string) {
	switch {
	case requestFile.MatchString(words):
		request, home := requestFile.FindStringSubmatch(words)[1], k.home+"/"
		k.run(false, "officer", "sign", request, "--officer="+home+"officer.key", "--passphrase-file="+home+"officer.pass", "--yes")
	case silentPeer.MatchString(words):
		found := silentPeer.FindStringSubmatch(words)
		k.d.phone()
		if slices.ContainsFunc(k.d.desks, func(other *desk) bool { return other.Code == found[1] && other.isLost }) {
			k.flags = strings.Fields(found[2])
		}
	case strings.Contains(words, "at another balai, serasi restore must treat this server as lost"):
		k.isLost, k.staysDisconnected = true, true
		k.d.powerOn()
		virtual.Sleep(time.Minute)
		k.d.restoreOneLeft()
		k.isLost, k.staysDisconnected = false, false
		k.connect()
		virtual.Sleep(time.Minute)
	case strings.Contains(words, "or give that copy up"):
		k.mayLackLater = true
		if err := k.signIn("head").GiveUpNewerCopy(k.d.t.Context()); err != nil { // the review comes first
			k.d.t.Log(err)
		}
	case strings.Contains(words, "There is no majority"), missingVoters.MatchString(words):
		k.connect() // "Check the internet connection here first"
		k.d.phone()
		if k.d.majorityIsLost(words) {
			k.d.restoreOneLeft()
		}
	case strings.Contains(words, "Phone"), strings.Contains(words, "backup peers are on"):
		k.d.phone()
	}
	virtual.Sleep(time.Minute)
}

// connect plugs in only this balai's cable. Heal alone would also reconnect the other end of each connection.
func (k *desk) connect() {
	k.d.Heal(k.Code)
	for _, other := range k.d.desks {
		if other.staysDisconnected {
			k.d.Cut(other.Code)
		}
	}
}

var missingVoters = regexp.MustCompile(`these voters are missing: ([^.]+)\.`)

// majorityIsLost is what the phone calls to the missing voters find out.
func (d *disaster) majorityIsLost(words string) bool {
	missing := missingVoters.FindAllStringSubmatch(words, -1)
	hasNoPower := slices.ContainsFunc(d.desks, func(k *desk) bool { return k.isOff })
	if missing == nil || hasNoPower {
		return false
	}
	lost := 0
	for _, k := range d.desks {
		if k.isLost {
			lost++
		}
	}
	isSoleVoter := d.members == 2 && d.desks[0].isLost
	return 2*lost > d.members || isSoleVoter
}

func (d *disaster) restoreOneLeft() {
	for _, k := range d.desks {
		if !k.isLost && !k.isBusy {
			k.restore()
			return
		}
	}
}

// tellOthers does what a recovery asks: the admin of a server that has not rejoined by itself runs serasi restore.
func (d *disaster) tellOthers(ending string) {
	if !strings.Contains(ending, "the others rejoin by themselves") {
		return
	}
	for range 30 {
		virtual.Sleep(2 * time.Second)
		d.Revive() // as serasi run does
	}
	for _, k := range d.desks {
		isThere := !k.isLost && !k.isBusy
		if isThere && (!k.Alive() || k.Checkup().Has("ledger.superseded")) {
			k.restore()
		}
	}
}

var fingerprint = regexp.MustCompile(`(?i)fingerprint.*?((?:[0-9a-f]{4}-){9}[0-9a-f]{4})`)

// Write is the screen.
func (k *desk) Write(text []byte) (int, error) {
	k.screen += string(text)
	k.line += string(text)
	for {
		line, rest, isWhole := strings.Cut(k.line, "\n")
		if !isWhole {
			return len(text), nil
		}
		k.line = rest
		k.d.t.Logf("%s %s| %s", time.Now().Format("15:04:05"), k.Code, line)
		k.lines++
		if k.lines == k.d.interruptAt {
			k.interrupt()
		}
		k.react(line)
	}
}

func (k *desk) react(line string) {
	words := strings.Fields(line)
	switch {
	case strings.Contains(line, "Stop the node in the terminal"):
		k.Stop()
	case strings.Contains(line, "The former folder is"):
		k.isLost, k.isReverted = true, false
		k.moveTo(inFormerFolder, k.struck, len(k.saves))
	case strings.Contains(line, "Its network must be connected"):
		k.connect()
	case fingerprint.MatchString(line) && k.inviter != nil:
		k.approve(fingerprint.FindStringSubmatch(line)[1])
	case strings.HasPrefix(line, "Link of the first person"):
		k.firstLink, k.isReverted = words[len(words)-1], false
	case strings.HasPrefix(line, "Link of the second person"):
		k.work()
		if k.FollowReviewLink(k.firstLink, "head") == nil && k.FollowReviewLink(words[len(words)-1], "admin") == nil {
			k.reviews++ // else the node has stopped meanwhile
		}
	}
}

// approve is the officer, who compares what the admin reads out.
func (k *desk) approve(read string) {
	path := "/members/" + k.Code
	k.d.WaitFor(k.Code+" to be approved", func() bool {
		var motion membership.Motion
		if k.inviter.Do("admin", http.MethodGet, path+"/motion?act=activate", nil, &motion) != nil {
			return true
		}
		if read != motion.Content {
			k.d.t.Errorf("the officer sees %s, and %s reads out %s", motion.Content, k.Code, read)
		}
		signature, err := k.Officer().SignMotion(motion)
		k.d.must(err)
		return k.inviter.Do("admin", http.MethodPost, path+"/approve", signature, nil) == nil
	})
}

// Read is the keyboard.
func (k *desk) Read(into []byte) (int, error) {
	question, screen := k.line, k.screen
	k.line = ""
	k.work()
	answer := k.answer(question, screen)
	k.d.t.Logf("%s %s| %s%.60s", time.Now().Format("15:04:05"), k.Code, question, answer)
	return copy(into, answer+"\n"), nil
}

var wordToType = regexp.MustCompile(`Type (\S+) to go on`)

func (k *desk) answer(question, screen string) string {
	d := k.d
	asks := func(words string) bool { return strings.Contains(question, words) }
	if d.members == 1 && asks("those servers are lost") {
		d.t.Errorf("a lone balai is asked about others")
	}
	if asks("Go on?") && strings.Contains(screen, "The former folder is") && strings.Contains(screen, "the backup peers give all back") {
		d.t.Errorf("the admin has agreed to fetch the copy, and is asked again")
	}
	if asks("Go on?") && strings.Contains(screen, "The damaged records come") {
		d.t.Errorf("the question does not say that the whole database goes back")
	}
	switch {
	case asks("Newest backup file") && k.hasFile:
		return filepath.Join(k.home, "backup.age")
	case asks("of the recovery sheet"):
		return k.Sheet.RecoveryKey()
	case asks("File of the invitation"), asks("File of a new invitation") && k.needsNewInvitation:
		return k.askForInvitation()
	case asks("Newest backup file"), asks("File of a new invitation"), asks("Public key files"):
		return ""
	case wordToType.MatchString(question):
		return wordToType.FindStringSubmatch(question)[1]
	}
	for words, answer := range d.decisions {
		if asks(words) {
			return answer
		}
	}
	nobodyIsLeft := !slices.ContainsFunc(d.desks, func(other *desk) bool { return !other.isLost })
	for words, yes := range map[string]bool{
		"Go on?":                      true,
		"Fetch that copy?":            !d.headGivesUp,
		"Do both have their link?":    false,
		"Has that happened to this":   k.isReverted,
		"no balai has joined since":   d.members == 1,
		"only if no balai can invite": nobodyIsLeft,
		"those servers are lost":      d.majorityIsLost(screen),
		"to recover the ledger":       false, // no loss here leaves voters that answer without a leader for good
		"all servers are lost":        d.kind == "all lost",
		"this balai to found it":      nobodyIsLeft,
	} {
		if asks(words) {
			return map[bool]string{true: "yes", false: "no"}[yes]
		}
	}
	d.t.Errorf("%s cannot answer %q", k.Code, question)
	k.interrupt()
	return "no"
}

// askForInvitation phones the other balai, and returns the file that one of them sends, or nothing.
func (k *desk) askForInvitation() string {
	k.d.phone()
	for range 4 {
		i := slices.IndexFunc(k.d.desks, func(other *desk) bool { return other != k && other.Alive() && !other.isLost })
		if i < 0 {
			return ""
		}
		var invitation struct{ Text string }
		err := k.d.desks[i].Do("admin", http.MethodPost, "/invitations", map[string]string{"code": k.Code}, &invitation)
		if err == nil {
			k.inviter = k.d.desks[i]
			return k.write(k.Code+".undangan", []byte(invitation.Text))
		}
		k.d.t.Logf("%s cannot invite: %v", k.d.desks[i].Code, err)
		k.follow(err.Error())
	}
	return ""
}
