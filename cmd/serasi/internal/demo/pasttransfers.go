package demo

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/client"
	"serasi/node/cluster/officer"
	"serasi/node/server/bench/simyear"
	"serasi/node/server/bench/simyear/truth"
)

// smallBalai are all but the first. The founder comes first.
var smallBalai = []string{founder, neighbour, "BTR", behindRouter}

// pastRoutes has the busier routes more than once.
var pastRoutes = [][2]string{
	{founder, "BTR"}, {founder, "BTR"}, {behindRouter, "BTR"}, {behindRouter, "BTR"}, {behindRouter, "BTR"},
	{behindRouter, neighbour}, {behindRouter, founder}, {"BTR", founder}, {neighbour, behindRouter}, {founder, neighbour},
}

// The year of transfers is played in rounds. It stays below the year for which tokens and TLS keys last, and a round
// below the two weeks after which a balai freezes its transferred cases.
const (
	pastRounds    = 29
	daysARound    = 12
	mostInARound  = 3
	roundsInCare  = 4 // until the case is closed
	declinedOneIn = 5
)

// sharedClock names the one file that moves the clocks of all small balai.
const sharedClock = "past"

// transfersShare is the year's part of the time that a first start takes, in percent.
const transfersShare = 30

// A pastTransfer is one invented person whom a balai offers to another.
type pastTransfer struct {
	person   *truth.Person
	from, to string
	declined string // the reason; empty if the person moves

	handoff    string
	at, caseID string // where the case is
}

// playYearOfTransfers founds the federation of the small balai a year ago, and moves their one clock up to today.
// It must come before everything else, because the ledger's time never goes back.
func (d *Cluster) playYearOfTransfers(ctx context.Context, officers []officer.Key) error {
	first := truth.DayOf(time.Now()) - pastRounds*daysARound
	if err := d.foundInThePast(ctx, first, officers); err != nil {
		return err
	}
	rounds, dice := drawTransfers(first), rand.New(rand.NewPCG(2, 0))
	for i, round := range rounds {
		if err := d.playRound(ctx, round, first+truth.Day(i*daysARound), dice); err != nil {
			return fmt.Errorf("round %d of the past transfers: %w", i+1, err)
		}
		d.transfersPercent.Store(int32(100 * (i + 1) / len(rounds)))
		if i < roundsInCare {
			continue
		}
		if err := d.closeCases(ctx, rounds[i-roundsInCare]); err != nil {
			return err
		}
	}
	if err := os.Remove(d.clockOf(sharedClock)); err != nil {
		return err
	}
	if err := d.closeCases(ctx, slices.Concat(rounds[len(rounds)-roundsInCare:]...)); err != nil {
		return err
	}
	played := d.T("setahun rujukan antara empat balai, untuk %d orang: /arus", "a year of transfers between four balai, of %d people: /arus")
	d.scene(founder, Head, played, len(slices.Concat(rounds...)))
	return d.returnToToday(ctx)
}

func drawTransfers(first truth.Day) (rounds [][]*pastTransfer) {
	size := simyear.Size{Code: founder, Clients: 4 * pastRounds * mostInARound, Workers: 1, ServiceGap: 365}
	people := slices.DeleteFunc(simyear.Generate(2, truth.Period{First: first, Last: first + 30}, size).People, func(p *truth.Person) bool {
		isSingleAdult := p.Members == 0 && p.AgeOn(first) >= 18
		return !isSingleAdult || p.Category == truth.ConfidentialCategory
	})
	dice := rand.New(rand.NewPCG(1, 0))
	reasons := []string{"penuh", "penuh", "tidak sesuai kapabilitas", "perlu layanan lain dahulu"}
	for range pastRounds {
		var round []*pastTransfer
		for range 1 + dice.IntN(mostInARound) {
			route := pastRoutes[dice.IntN(len(pastRoutes))]
			t := &pastTransfer{person: people[0], from: route[0], to: route[1]}
			if dice.IntN(declinedOneIn) == 0 {
				t.declined = reasons[dice.IntN(len(reasons))]
			}
			round, people = append(round, t), people[1:]
		}
		rounds = append(rounds, round)
	}
	return rounds
}

func (d *Cluster) setSharedClock(now time.Time) error {
	d.sharedNow = now
	return moveClock(d.clockOf(sharedClock), time.Until(now))
}

func (d *Cluster) foundInThePast(ctx context.Context, day truth.Day, officers []officer.Key) error {
	if err := d.setSharedClock(day.At(7)); err != nil {
		return err
	}
	for _, code := range smallBalai {
		d.Node(code).clock = d.clockOf(sharedClock)
	}
	host := d.Node(founder)
	if err := d.foundAt(ctx, host, officers); err != nil {
		return fmt.Errorf("%s: %w", founder, err)
	}
	err := poll.InParallel(smallBalai, func(code string) error {
		n := d.Node(code)
		if err := d.admitWithStaff(ctx, host, n, officers[:2]); err != nil {
			return fmt.Errorf("%s: %w", code, err)
		}
		return d.nameBalai(ctx, n)
	})
	if err != nil {
		return err
	}
	return d.awaitReady(ctx, smallBalai)
}

func (d *Cluster) awaitReady(ctx context.Context, codes []string) error {
	return poll.InParallel(codes, func(code string) error {
		return d.until(ctx, code, func() (bool, error) {
			status, err := d.As(code, Admin).NodeStatus(ctx)
			return status.Ready && status.Indexed, err
		})
	})
}

// playRound takes the transfers of one round through their steps together.
func (d *Cluster) playRound(ctx context.Context, round []*pastTransfer, day truth.Day, dice *rand.Rand) error {
	for day.At(0).Weekday() == time.Saturday || day.At(0).Weekday() == time.Sunday {
		day++
	}
	answered := day + truth.Day(dice.IntN(3))
	departed := answered + truth.Day(1+dice.IntN(3))
	for _, step := range []struct {
		at time.Time
		do func(context.Context, *pastTransfer) error
	}{
		{day.At(9), d.offerInThePast},
		{answered.At(11 + dice.IntN(5)), d.answerInThePast},
		{departed.At(10 + dice.IntN(6)), d.handOverInThePast},
	} {
		if err := d.setSharedClock(step.at); err != nil {
			return err
		}
		if err := d.confirmLeap(ctx); err != nil {
			return err
		}
		if err := poll.InParallel(round, func(t *pastTransfer) error { return step.do(ctx, t) }); err != nil {
			return err
		}
	}
	return nil
}

// confirmLeap answers the founder, who asks whether its clock is right as long as it is the only voter.
func (d *Cluster) confirmLeap(ctx context.Context) error {
	admin := d.Session(founder, Admin)
	t, err := admin.LedgerTime(ctx)
	if err != nil {
		return err
	}
	_, err = admin.ConfirmTime(ctx, client.ConfirmTimeInput{Now: t.Clock})
	return err
}

func (d *Cluster) offerInThePast(ctx context.Context, t *pastTransfer) error {
	p, worker := t.person, d.Session(t.from, Worker)
	in := client.IntakeInput{Urgency: "normal", Basis: "public task", Cluster: p.Cluster, PPKS: []string{p.Category}, Ragam: p.Disabilities}
	for _, detail := range [][2]string{{"name", p.Name}, {"sex", p.Sex}, {"born", p.Born.String()}} {
		in.Claims = append(in.Claims, client.ClaimInput{Kind: detail[0], Value: detail[1], Standing: "stated"})
	}
	opened, err := worker.OpenCase(ctx, in)
	if err != nil {
		return err
	}
	t.at, t.caseID = t.from, opened.Case.ID
	consent := client.ConsentInput{Scope: "processing", Purpose: "Layanan rehabilitasi sosial", How: "written", GivenBy: "person"}
	if _, err := worker.AddConsent(ctx, t.caseID, consent); err != nil {
		return err
	}
	offered, err := d.Session(t.from, Head).OfferTransfer(ctx, t.caseID, client.Terms{
		To: t.to, Reason: "Lebih dekat dengan keluarga.", Wanted: "Layanan lanjutan.",
		Basis: "public task", BasisWhy: "Layanan tidak boleh terputus.",
	})
	if err != nil {
		return err
	}
	t.handoff = offered.ID
	return d.awaitStage(ctx, t, "offered")
}

func (d *Cluster) answerInThePast(ctx context.Context, t *pastTransfer) error {
	act, stage, said := "accept", "accepted", client.Said{Worker: d.Node(t.to).Users[Worker]}
	if t.declined != "" {
		act, stage, said = "decline", "declined", client.Said{Reason: t.declined}
	}
	if _, err := d.Session(t.to, Head).ActOnHandoff(ctx, t.handoff, act, said); err != nil {
		return err
	}
	return d.awaitStage(ctx, t, stage)
}

func (d *Cluster) handOverInThePast(ctx context.Context, t *pastTransfer) error {
	if t.declined != "" {
		return nil
	}
	record := map[string]string{
		"time": d.sharedNow.Format("02/01/2006 15.04 MST"), "place": "Ruang penerimaan", "condition": "baik", "belongings": "satu tas",
		"handedBy": staffNames[t.from]["peksos"], "receivedBy": staffNames[t.to]["peksos"],
	}
	received, err := d.Session(t.to, Head).ActOnHandoff(ctx, t.handoff, "receive", client.Said{Form: record})
	if err != nil {
		return err
	}
	t.at, t.caseID = t.to, received.Case
	return d.awaitStage(ctx, t, "received")
}

// awaitStage waits until both balai see a stage, and after an acceptance for the file.
func (d *Cluster) awaitStage(ctx context.Context, t *pastTransfer, stage string) error {
	for _, code := range []string{t.to, t.from} {
		err := d.until(ctx, code+": "+stage, func() (bool, error) {
			h, err := d.Session(code, Head).GetHandoff(ctx, t.handoff)
			if client.IsStatus(err, http.StatusNotFound) {
				return false, nil
			}
			awaitsFile := code == t.to && stage == "accepted" && !packetIsHere(h)
			return h.Stage == stage && h.Pending == "" && !awaitsFile, err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// closeCases leaves none of these people in today's lists. The reason is one that needs no aftercare.
func (d *Cluster) closeCases(ctx context.Context, transfers []*pastTransfer) error {
	return poll.InParallel(transfers, func(t *pastTransfer) error {
		worker := d.Session(t.at, Worker)
		file, err := worker.GetCase(ctx, t.caseID)
		if err != nil {
			return err
		}
		in := client.Discharge{Reason: string(truth.Transferred), Outcome: "sebagian", Destination: "Panti sosial daerah"}
		if _, err := worker.DischargeCase(ctx, t.caseID, file.Case.Version, in); err != nil {
			return fmt.Errorf("close a case of the past at %s: %w", t.at, err)
		}
		return nil
	})
}

// returnToToday restarts the small balai on the real clock. Their health history has taken each leap of the clock for
// an outage, so they get the invented one again.
func (d *Cluster) returnToToday(ctx context.Context) error {
	err := poll.InParallel(smallBalai, func(code string) error {
		n := d.Node(code)
		if err := poll.InParallel(Accounts, func(a Account) error { return d.enrol(ctx, n, a.role, d.userAt(n, a.role)) }); err != nil {
			return err
		}
		return d.backUpEarly(ctx, n)
	})
	if err != nil {
		return err
	}
	if err := d.StopAll(); err != nil {
		return err
	}
	err = poll.InParallel(smallBalai, func(code string) error {
		n := d.Node(code)
		n.clock = ""
		if err := os.RemoveAll(filepath.Join(d.Folder(code), "health-events")); err != nil {
			return err
		}
		if err := d.giveAPast(n); err != nil {
			return err
		}
		return d.Start(ctx, n)
	})
	if err != nil {
		return err
	}
	return d.awaitReady(ctx, smallBalai)
}
