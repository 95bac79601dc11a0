package bench

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"maps"
	"path/filepath"
	"slices"
	"sync"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/node/cases/caseload"
	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/office/circular"
	"serasi/node/office/importexport"
	"serasi/node/office/report"
	"serasi/node/office/report/national"
	"serasi/node/platform/access"
	"serasi/node/referrals/directory"
	"serasi/replication/ledger"
)

// BenchmarkQuietDay counts the calls that the country's months, tracing and circulars add to the day of a balai that
// does none of these itself, among 41: bytes at its port in both directions, with TLS, and with a new connection for each
// call. What all balai do alike is done by one, and counted at all ports. Wishes say nothing while nothing is owed.
func BenchmarkQuietDay(b *testing.B) {
	const (
		questions = 12    // a day, in the country
		months    = 2     // 41 in a month
		goal      = 500e3 // the other half of a megabyte is for statements, which BenchmarkStatementsOfADay counts
	)
	d := newQuietDay(b)
	quiet, alone := d.all[0], d.all[:1]
	d.all[1].signMonth()
	d.all[1].publish()
	for range 3 {
		d.allLook()
	}
	if all, err := quiet.circulars.List(b.Context(), d.by); err != nil || len(all.Items) != 1 || len(all.Differ) > 0 {
		b.Fatalf("not all have the circular: %+v, %v", all, err)
	}
	var day float64
	add := func(what string, times, each float64) {
		day += times * each
		b.Logf("%-44s %5.2f x %6.0f = %7.0f bytes", what, times, each, times*each)
	}
	add("a day of looks for months and circulars", 1, d.moved(d.all, quiet.passDay))
	for _, signer := range d.all[2 : 2+months] {
		add("a month of another balai, at its largest", 1, national.MaxStatement+d.moved(alone, func() { signer.signMonth(); d.allLook() }))
	}
	add("being asked for a person", questions, d.moved(alone, func() {
		_, err := d.ask(b.Context(), d.all[1].tracer)
		d.must(err)
	}))
	b.ReportMetric(day, "B/day")
	if day > goal {
		b.Error("the calls of a quiet day cost more than 0.5 MB")
	}
}

type quietDay struct {
	*testing.B
	*country
	all []*quietBalai
}

// A quietBalai is a balai of the country with two more features. Their statements pass through memory, as those of tracing do.
type quietBalai struct {
	*tracer
	d         *quietDay
	key       ed25519.PrivateKey
	reports   *report.Service
	national  *national.Service
	circulars *circular.Service
	said      sync.Map // by topic
}

func (d *quietDay) must(err error) {
	d.Helper()
	if err != nil {
		d.Fatal(err)
	}
}

func keyOf(code string) ed25519.PrivateKey {
	seed := sha256.Sum256([]byte(code))
	return ed25519.NewKeyFromSeed(seed[:])
}

func newQuietDay(b *testing.B) *quietDay {
	d, dir := &quietDay{B: b, country: &country{by: newWorker(), stated: map[domain.BalaiCode][]byte{}, registry: link.NewRegistry()}}, b.TempDir()
	d.by.Roles, d.by.StepUp = []domain.Role{domain.Head}, true
	b.Cleanup(func() {
		d.running.Wait()
		d.must(d.close())
	})
	d.must(d.fill(b.Context(), filepath.Join(dir, "first"), 1))
	d.must(d.start(b.Context(), dir, 41))
	for _, t := range d.balai {
		n, base := &quietBalai{tracer: t, d: d, key: keyOf(string(t.code))}, t.folder.Base()
		base.Balai, base.Zone = t.code, time.UTC
		var err error
		n.reports, err = report.New(report.Config{Base: base, Spread: importexport.WriteSheets, Calendar: caseload.CalendarOf})
		d.must(err)
		n.national, err = national.New(national.Config{
			Base: base, Federation: "f0", Key: n.key, Members: n, Reports: n.reports, Spread: importexport.WriteSheets, ReadSheets: importexport.ReadSheets,
			Directory: noDirectory, KeyHistory: func(context.Context) (json.RawMessage, error) { return nil, nil },
		})
		d.must(err)
		t.folder.DB.Watch(n.national.Wrote)
		n.circulars = circular.New(circular.Config{
			Base: base, Members: n, AwaitLedger: func(context.Context) (uint64, error) { return 0, nil },
			Notify: func(domain.Tx, access.Notice, ...domain.UserID) error { return nil },
		})
		t.others = map[peer.Call]peer.Handler{peer.Months: n.national.Give, peer.Circulars: n.circulars.Give}
		d.all = append(d.all, n)
	}
	d.must(Bench{Out: func(Figure) {}}.makeLists(b.Context(), d.country, 1))
	d.allLook()
	return d
}

func noDirectory() ([]directory.Candidate, error) { return nil, nil }

func (d *quietDay) allLook() {
	for _, n := range slices.Concat(d.all, d.all) {
		d.must(errors.Join(n.national.Step(d.Context()), n.circulars.Exchange(d.Context())))
	}
}

// moved returns the bytes that pass the ports of some balai because of do.
func (d *quietDay) moved(some []*quietBalai, do func()) float64 {
	d.must(d.hangUp())
	d.fallSilent()
	before := bytesAt(some)
	do()
	d.fallSilent()
	return float64(bytesAt(some) - before)
}

func bytesAt(some []*quietBalai) (sum uint64) {
	for _, n := range some {
		stats := n.endpoint.Stats()
		for protocol := range stats.Out {
			sum += stats.Out[protocol] + stats.In[protocol]
		}
	}
	return sum
}

func (d *quietDay) fallSilent() {
	last, since := uint64(0), time.Now()
	d.must(until(d.Context(), "silence", func() bool {
		if now := bytesAt(d.all); now != last {
			last, since = now, time.Now()
		}
		return time.Since(since) > 2*time.Second
	}))
}

// passDay looks as often as a node does in a day. Half an hour without a call closes a connection.
func (n *quietBalai) passDay() {
	for second := 0; second < 24*3600; second += 5 {
		if second%15 == 0 {
			n.d.must(n.national.Step(n.d.Context()))
		}
		if second%10 == 0 {
			n.d.must(n.circulars.Exchange(n.d.Context()))
		}
		if second%1800 == 0 {
			n.d.must(n.d.hangUp())
		}
	}
}

func (n *quietBalai) signMonth() {
	ctx, month := n.d.Context(), report.MonthOf(time.Now().UTC()).Add(-1)
	r, err := n.reports.Get(ctx, n.d.by, month, false)
	n.d.must(err)
	_, err = n.reports.Sign(ctx, n.d.by, month, r.Hash)
	n.d.must(errors.Join(err, n.national.Step(ctx)))
}

func (n *quietBalai) publish() {
	file := []byte("code,title,use,valid_from,valid_until,replaced_by,certainty\nContoh 1/2026,Contoh,archive,2026,,,assumed\n")
	text, err := circular.Compose(circular.Laws, "Contoh", file, time.Now())
	n.d.must(err)
	officers, _ := n.Council()
	admin := domain.Actor{User: n.d.by.User, Roles: []domain.Role{domain.AdminIT}, Via: n.d.by.Via}
	approval := officers.Text(circular.Purpose, text.String()).Sign(keyOf("officer"))
	_, err = n.circulars.Sign(n.d.Context(), admin, circular.CircularSignature{Text: text.String(), Approval: approval, File: file})
	n.d.must(err)
}

func (n *quietBalai) saidBy(topic string) (said map[domain.BalaiCode][]byte, others []domain.BalaiCode) {
	said = map[domain.BalaiCode][]byte{}
	for _, other := range n.d.all {
		if body, there := other.said.Load(topic); there {
			said[other.code] = body.([]byte)
		}
	}
	return said, slices.DeleteFunc(slices.Collect(maps.Keys(said)), func(code domain.BalaiCode) bool { return code == n.code })
}

func (n *quietBalai) Codes() []domain.BalaiCode { return n.d.members() }

func (n *quietBalai) Keys(code domain.BalaiCode) ledger.Keys {
	other, _ := domain.First(n.d.all, func(n *quietBalai) bool { return n.code == code })
	return ledger.Keys{Standing: ledger.Active, Periods: []ledger.KeyPeriod{{Key: other.key.Public().(ed25519.PublicKey)}}}
}

var theOfficers = multisig.Council{Federation: "f0", K: 1, Officers: []string{multisig.Text{}.Sign(keyOf("officer")).Officer}}

func (*quietBalai) Council() (multisig.Council, error) { return theOfficers, nil }

func (*quietBalai) Sittings() (multisig.Sittings, error) {
	return multisig.Sittings{theOfficers.Today()}, nil
}

func (n *quietBalai) Announce(topic string, notice []byte) error {
	n.said.Store(topic, notice)
	return nil
}

func (n *quietBalai) Announcements(topic string) broadcast.View {
	said, others := n.saidBy(topic)
	return broadcast.View{Notices: said, Heard: others, Member: true}
}
