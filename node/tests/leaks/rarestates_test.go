package leaks_test

import (
	"errors"
	"maps"
	"net"
	"net/http"
	"net/textproto"
	"net/url"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"serasi/node/care/fieldwork"
	"serasi/node/cases/caseload"
	"serasi/node/client"
	"serasi/node/cluster/alert"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/partnerapp"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// rareStates have forms that the story cannot reach. Each begins with a small federation of its own.
var rareStates = []struct {
	name  string
	sweep func(scene)
}{
	{"accounts", scene.sweepAccounts},
	{"settings", scene.sweepSettings},
	{"rows of earlier releases", scene.sweepOldRows},
	{"a month later", scene.sweepNextMonth},
	{"a restore from a file", scene.sweepRestore},
	{"a reverted disk", scene.sweepRevert},
	{"somebody on the road", scene.sweepJourney},
	{"an arrival without a bed", scene.sweepArrival},
	{"a merger", scene.sweepMerger},
}

// A scene is a balai in one of the rareStates.
type scene struct {
	*nodetest.Balai
	t       *testing.T
	cluster *nodetest.Cluster
	forms   *formSweep
	check   *proposalCheck
}

type object = map[string]any

// start founds a federation, and puts the scene at its last balai.
func (x *scene) start(adjust func(*datadir.Config), codes ...string) {
	x.cluster = nodetest.Start(x.t, adjust, codes...)
	x.Balai = x.cluster.Of(codes[len(codes)-1])
	var users domain.Page[domain.User]
	x.Must("admin", http.MethodGet, "/users", nil, &users)
	for _, u := range users.Items {
		x.check.staff[string(u.ID)], x.check.staff[u.Name] = true, true
	}
}

func (x scene) browser(login string) *account {
	by := visitor(x.t, login, x.Balai, x.URL())
	by.login = login
	by.openBrowser()
	return by
}

func (x scene) open(login string, links ...string) {
	by := x.browser(login)
	for _, link := range links {
		if got := by.get(link); got.status != http.StatusOK || !x.forms.read(by, link, got) {
			x.t.Errorf("%s answers %s with %d", link, login, got.status)
		}
	}
}

func (x scene) today() time.Time { return x.Now().In(time.FixedZone("WIB", 7*60*60)) }

func (x scene) must(err error) {
	x.t.Helper()
	if err != nil {
		x.t.Fatal(err)
	}
}

// sweepAccounts has a mail server, a second factor, and a request that waits for a second person.
func (x scene) sweepAccounts() {
	alerts := listenForMail(x.t)
	x.start(func(cfg *datadir.Config) { cfg.Alerts = alerts }, home)
	ctx, admin := x.t.Context(), x.SignIn("admin")
	_, err := admin.SetAlerts(ctx, client.AlertAddress{Mail: "admin@balai.test"})
	x.must(err)
	x.cluster.WaitFor("a test mail", func() bool {
		got, err := admin.GetAlerts(ctx)
		return err == nil && !got.LastMail.IsZero()
	})
	x.open("admin", "/akun/kabar")

	_, err = admin.CreateUser(ctx, client.NewUser{Login: "wakil", Name: "Wakil", Roles: []string{string(domain.Head)}})
	if !client.IsStatus(err, http.StatusForbidden) {
		x.t.Fatalf("a second head needs no second person: %v", err)
	}
	x.open("head", "/penegasan")

	x.forms.submit(x.browser("desk"), "/akun/kode", nil)
	var factor client.SecondFactor
	x.Must("", http.MethodPost, "/second-factor", object{"login": "worker", "password": nodetest.Password}, &factor)
	code, err := totp.GenerateCode(factor.Secret, time.Now())
	x.must(err)
	worker := x.Worker()
	x.Must("", http.MethodPost, "/second-factor/confirm", object{"login": "worker", "password": nodetest.Password, "first": code}, nil)
	x.open("admin", "/pengguna/"+string(worker))
}

// listenForMail starts a mail server that takes everything.
func listenForMail(t *testing.T) alert.Settings {
	ln, err := virtual.Host(t).Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	t.Cleanup(func() {
		_ = ln.Close()
		running.Wait()
	})
	running.Go(func() {
		for conn, err := ln.Accept(); err == nil; conn, err = ln.Accept() {
			takeMail(conn)
		}
	})
	relay := "smtp://" + ln.Addr().String()
	return alert.Settings{Relay: relay, From: "serasi@balai.test", SignIn: "https://balai.test", MailDialer: virtual.Host(t)}
}

// takeMail ignores errors: the test waits until the node says that a mail has left.
func takeMail(conn net.Conn) {
	defer func() { _ = conn.Close() }()
	smtp := textproto.NewConn(conn)
	_ = smtp.PrintfLine("220 ready")
	for line, err := smtp.ReadLine(); err == nil && line != "QUIT"; line, err = smtp.ReadLine() {
		if line == "DATA" {
			_ = smtp.PrintfLine("354 go on")
			_, _ = smtp.ReadDotBytes()
		}
		_ = smtp.PrintfLine("250 ok")
	}
}

// sweepSettings switches on what would change the pages of the story.
func (x scene) sweepSettings() {
	x.start(nil, home)
	x.Must("head", http.MethodPut, "/training", object{"on": true}, nil)
	var draft client.FormDraft
	x.Must("head", http.MethodPost, "/form-drafts", object{"title": "Kebun", "questions": "Apa yang ditanam?"}, &draft)
	partner := x.Allow("Dinas Sosial", partnerapp.Changes)
	x.open("head", "/latihan", "/susun-formulir/"+draft.Form.Code, "/mitra/"+partner+"/webhook")

	site := directory.SiteReport{Site: "Gedung utama", Day: domain.DayOf(x.today())}
	for _, item := range slices.Concat(directory.AccessItems, directory.EnvironmentItems, []string{"asrama"}) {
		site.Findings = append(site.Findings, directory.SiteFinding{Item: item, Condition: directory.Good})
	}
	x.Must("head", http.MethodPost, "/directory/own/sites", site, nil)
	x.open("head", "/direktori/lokasi/periksa?site="+url.QueryEscape(site.Site))

	visitor(x.t, "stranger", x.Balai, x.PublicURL()).submit("/minta", url.Values{"need": {"kursi roda"}})
	var requests client.PublicRequests
	x.Must("desk", http.MethodGet, "/public-requests", nil, &requests)
	for _, r := range requests.Items {
		x.open("desk", "/kotak?pintu=home&jaringan="+r.Network)
	}

	x.AllowFieldWork()
	id := x.Open("Paimin", nil).ID
	phone := x.TakeAlong("worker", id)
	for range 2 {
		entry := phone.Seal(fieldwork.FieldEntry{Kind: fieldwork.KindVisit, Case: id, Values: map[string][]string{"text": {"Sehat."}}})
		entry.Clock = time.Now().AddDate(0, 0, 1)
		x.Must("worker", http.MethodPost, "/field/entries", entry, nil)
	}
	x.open("worker", "/lapangan/isian")
}

// sweepOldRows writes into the store what only an earlier release or a phone without a network leaves there.
func (x scene) sweepOldRows() {
	x.start(nil, home)
	id, worker := string(x.Open("Paimin", nil).ID), string(x.Worker())
	x.RunImport(x.Upload("Nama;L/P\nSuparmi;P\n"))
	imported, _ := domain.First(x.Cases(), func(c domain.Card) bool { return string(c.ID) != id })
	x.Stop()
	f, err := datadir.Open(datadir.Config{Dir: x.Dir, Key: "file:" + x.Dir + ".root", Tuning: datadir.Tuning{MinFree: 1}}, nil)
	x.must(err)
	err = f.DB.Update(x.t.Context(), func(tx domain.Tx) error { return writeOldRows(tx, id, imported.ID, worker) })
	x.must(errors.Join(err, f.Close()))
	x.Start()
	x.open("head", "/rahasia", "/impor/lama", "/unit-kerja", "/lapangan")
	x.open("worker", "/lapangan?draf="+id)
}

func writeOldRows(tx domain.Tx, id string, imported domain.CaseID, worker string) error {
	type change struct {
		table     table.Name
		owner, id string
		fields    object
	}
	visit := caseload.UnfiledVisit + id
	unfiled := object{"form": visit, "by": worker, "at": time.Now().AddDate(0, 0, -8), "fields": url.Values{"text": {"Sehat."}}}
	changes := []change{
		{table.Cases, id, id, object{"ppks": []string{"16"}}}, // a confidential category in no group
		{table.Settings, domain.NodeOwner, access.OneUnitRow.ID, object{"since": nil}},
		{table.Drafts, domain.NodeOwner, worker + " " + visit, unfiled},
	}
	steps, err := domain.StepsTable.Rows(tx, imported)
	if err != nil {
		return err
	}
	for _, step := range steps {
		changes = append(changes, change{table.Steps, string(imported), step.ID, object{"imported": nil}})
	}
	for _, c := range changes {
		row := object{}
		if _, err := tx.Get(c.table, c.owner, c.id, &row); err != nil {
			return err
		}
		maps.Copy(row, c.fields)
		if err := tx.Put(c.table, c.owner, c.id, row); err != nil {
			return err
		}
	}
	return nil
}

// sweepNextMonth leaves the only server off for weeks. Doses are then unanswered, a month has ended, and the clock has leapt.
func (x scene) sweepNextMonth() {
	x.start(nil, home)
	id, today := string(x.Open("Paimin", nil).ID), x.today()
	month := today.Format("2006-01")
	x.CountFrom(month)
	order := object{"name": "Amlodipin", "dose": "1 tablet", "prescriber": "dokter", "times": []string{"12:00"}}
	x.Must("worker", http.MethodPost, "/cases/"+id+"/medicines", order, nil)
	x.Stop()
	virtual.Sleep(35 * 24 * time.Hour)
	x.Start()
	x.RenewTokens()
	x.cluster.WaitFor("the question about the clock", func() bool { return x.LedgerTime().LeapSeconds > 0 })
	x.open("admin", "/konsensus/waktu")
	x.ConfirmTime()
	x.open("worker", "/kasus/"+id+"/obat/tertunda", "/dampingan/"+id+"/obat/tertunda")

	x.open("head", "/laporan/"+month+"/tandatangan")
	var report client.Report
	x.Must("head", http.MethodGet, "/reports/"+month, nil, &report)
	x.Must("head", http.MethodPost, "/reports/"+month+"/sign", object{"hash": report.Hash}, nil)
	x.cluster.WaitFor("the month to be sent", func() bool {
		own, err := x.As("head").GetOwnMonth(x.t.Context(), month)
		return err == nil && own.Revision > 0
	})
	late := object{"day": domain.DayOf(today), "component": "K1", "activity": "sembako", "base": "harian"}
	x.Must("worker", http.MethodPost, "/cases/"+id+"/services", late, nil)
	x.open("head", "/laporan/"+month+"/ralat", "/nasional/"+month+"/ralat")

	x.SetClock(20 * 24 * time.Hour)
	x.cluster.WaitFor("the question about the wrong clock", func() bool { return x.LedgerTime().LeapSeconds > 0 })
	x.ConfirmTime()
	x.cluster.WaitFor("the ledger to follow it", func() bool { return time.Until(x.LedgerTime().Ledger) > 24*time.Hour })
	x.SetClock(0)
	x.open("admin", "/konsensus/waktu")
}

// sweepRestore has a confidential case and an unsent offer in the backup.
func (x scene) sweepRestore() {
	x.start(nil, away, home)
	x.GrantAllToHead()
	grant := object{"user": x.Worker(), "group": domain.SecretHIV, "until": time.Now().AddDate(0, 0, 20), "why": "penanggung jawab"}
	x.Must("head", http.MethodPost, "/grants", grant, nil)
	x.Open("Suparmi", object{"secrecy": []domain.ConfidentialityGroup{domain.SecretHIV}})
	x.cluster.Cut(home)
	x.Offer(x.Open("Paimin", nil).ID, away, nil)
	backup := x.Backup()
	x.Stop()
	links := x.RestoreSuspended(backup)
	x.Start()
	x.open("worker", "/pemulihan")
	head := x.browser("head")
	head.submit("/pemulihan/buka", url.Values{"link": {links[0]}})
	x.forms.read(head, "/pemulihan", head.get("/pemulihan"))
	x.PassReview()
	x.open("head", "/antrean", "/antrean?keadaan=undecided")
}

// sweepRevert works on a disk that is behind its backup peer, and then restores from that peer.
func (x scene) sweepRevert() {
	x.start(nodetest.WithBackupPeers, away, home)
	c, sheet := x.Open("Paimin", nil), x.Backup()
	hidden := x.Open("Suparmi", nil)
	x.WaitKept()
	disk := x.ImageUnknownToLedger()
	x.Open("Sumini", nil)
	x.WaitKept()
	x.Stop()
	x.PutBack(disk)
	x.Start()
	x.cluster.WaitFor("the node to notice", func() bool { return x.Checkup().Has("keeper.newer") })
	x.open("head", "/server-lama", "/titipan")
	x.Note(c.ID, "progress", "Sudah makan.")
	x.Edit(hidden, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})

	x.Stop()
	former := x.Dir
	setAside := func() { x.must(os.Rename(former, datadir.FormerName(x.Dir, time.Now()))) }
	_, err := x.ComeBack(nodetest.Comeback{Key: sheet, Inviter: x.cluster.Of(away), Meanwhile: setAside})
	x.must(err)
	x.Start()
	x.WaitLevel()
	x.open("worker", "/server-lama")

	x.Must("admin", http.MethodPost, "/node/backups", nil, nil)
	x.cluster.WaitFor("the former folder to await the head", func() bool {
		work, err := x.As("head").GetMissingWork(x.t.Context())
		return err == nil && slices.ContainsFunc(work.Folders, func(f client.FormerFolder) bool { return f.AwaitsHead })
	})
	x.open("head", "/server-lama")
}

func (x scene) sweepJourney() {
	x.start(nil, away, home)
	destination, id := x.cluster.Of(away), x.Open("Paimin", nil).ID
	transfer := x.Offer(id, away, nil).ID
	destination.WaitStage(transfer, "offered")
	destination.Act(transfer, "accept", nil)
	x.WaitStage(transfer, "accepted")
	x.Act(transfer, "depart", nil)
	x.WaitStage(transfer, "departed")
	x.open("worker", "/kasus/"+string(id)+"/obat/sudah-kembali", "/dampingan/"+string(id)+"/obat/sudah-kembali")
}

func (x scene) sweepArrival() {
	x.start(nil, away, home)
	x.Must("head", http.MethodPost, "/houses", object{"name": "Asrama", "beds": []object{{"name": "1", "room": "A"}}}, nil)
	sender := x.cluster.Of(away)
	transfer := sender.Offer(sender.Open("Paimin", nil).ID, home, object{"residential": true}).ID
	x.WaitStage(transfer, "offered")
	x.Act(transfer, "accept", object{"worker": x.Worker()})
	x.cluster.WaitFor("the case file", func() bool { return x.Handoff(transfer).Packet == "here" })
	x.Act(transfer, "receive", object{"form": nodetest.Record})
	x.WaitStage(transfer, "received")
	x.open("worker", "/kedatangan/tempat-tidur")
}

func (x scene) sweepMerger() {
	x.start(nil, away, home)
	x.Open("Paimin", nil)
	x.cluster.Merge(x.Balai, x.cluster.Of(away))
	x.open("head", "/penggabungan")
}
