package node

import (
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"serasi/node/access"
	"serasi/node/alert"
	"serasi/node/api"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
	"serasi/node/circular"
	"serasi/node/counter"
	"serasi/node/courier"
	"serasi/node/custody"
	"serasi/node/directory"
	"serasi/node/district"
	"serasi/node/exchange"
	"serasi/node/folder"
	"serasi/node/handoff"
	"serasi/node/internal/batch"
	"serasi/node/internal/carers"
	"serasi/node/internal/caselist"
	"serasi/node/internal/fieldwork"
	"serasi/node/internal/formedit"
	"serasi/node/internal/medicines"
	"serasi/node/internal/merger"
	"serasi/node/internal/setaside"
	"serasi/node/internal/shift"
	"serasi/node/letter"
	"serasi/node/national"
	"serasi/node/once"
	"serasi/node/outreach"
	"serasi/node/partner"
	"serasi/node/partnerapp"
	"serasi/node/programme"
	"serasi/node/report"
	"serasi/node/request"
	"serasi/node/room"
	"serasi/node/search"
	"serasi/node/store"
	"serasi/node/tracing"
	"serasi/node/upgrade"
	"serasi/node/waits"
	"serasi/node/web"
	"serasi/node/web/notices"
	"serasi/node/web/trips"
	"serasi/node/webhook"
	"serasi/node/wishes"
	"serasi/node/workshop"
)

// rooms are the use cases of a node. A new one is created in features.go, and gets a field here and a line in all.
type rooms struct {
	accounts  *access.Accounts
	index     *search.Index
	cases     *caseload.Cases
	counter   *counter.Service
	waits     *waits.Index
	courier   *courier.Courier
	handoffs  *handoff.Service
	letters   *letter.Service
	outreach  *outreach.Service
	reports   *report.Service
	lists     *caselist.Service
	months    *report.Preparer
	national  *national.Service
	exchange  *exchange.Service
	proposals *programme.Service
	directory *directory.Directory
	workshop  *workshop.Service
	partners  *partner.Register
	district  *district.Register
	apps      *partnerapp.Service
	webhooks  *webhook.Service
	requests  *request.Service
	wishes    *wishes.Service
	privacy   *access.Privacy
	tracing   *tracing.Service
	batches   *batch.Service
	editor    *formedit.Service
	mergers   *merger.Service
	shifts    *shift.Service
	medicines *medicines.Service
	carers    *carers.Service
	setAside  *setaside.Service
	changes   *web.Changes
	fieldwork *fieldwork.Service
	once      *once.Book
	releases  *upgrade.Service
	custody   *custody.Service
	circulars *circular.Service
	alerts    []*alert.Sender
	keepers   room.Keepers
}

// all is the one list of rooms, in the order in which they answer a fact. Their keepers, what they
// have given to others and their work in the background follow from it.
func (r *rooms) all() []room.Answerer {
	return []room.Answerer{
		r.cases, r.courier, r.handoffs, r.letters, r.proposals, r.outreach, r.reports, r.national, r.exchange, r.directory, r.tracing,
		r.workshop, r.partners, r.district, r.apps, r.webhooks, r.requests, r.counter, r.custody, r.circulars, r.batches, r.once, r.wishes,
		r.mergers, r.editor, r.lists, r.shifts, r.fieldwork, r.medicines, r.carers, r.setAside,
	}
}

func roomsThatAre[T any](n *Node) (some []T) {
	for _, r := range n.all() {
		if one, is := r.(T); is {
			some = append(some, one)
		}
	}
	return some
}

func (n *Node) openRooms() error {
	for _, open := range []func() error{
		n.openTracer,
		n.openCourier,
		n.openCases, // each room comes after those that it calls
		n.openHandoffs,
		n.openLetters,
		n.openProposals,
		n.openOutreach,
		n.openReports,
		n.openDirectory,
		n.openNational,
		n.openWorkshop,
		n.openDistrict,
		n.openTracing,
		n.openPrivacy,
		n.openRequests,
		n.openCounter,
		n.openCustody,
		n.openCirculars,
		n.openFeatures,
		n.openApps,
		n.openHSDS,
		n.openGate,
		n.openWishes, // it asks all that are open
		n.checkRooms,
	} {
		if err := open(); err != nil {
			return err
		}
	}
	return nil
}

// checkRooms refuses to start while a room has left a fact unanswered, or a table is declared with
// something that no room does for it.
func (n *Node) checkRooms() error {
	n.keepers = room.KeepersOf(roomsThatAre[room.Room](n)...)
	tables := table.All()
	return errors.Join(n.keepers.Check(tables), table.Check(tables), care.CheckKinds(tables), n.folder.Facts.Reach(n.all()...))
}

func (n *Node) openCourier() (err error) {
	f := n.folder
	n.courier, err = courier.New(courier.Config{
		Self:         f.ID.Balai(),
		Store:        f.DB,
		Members:      n.member.Codes,
		Incarnations: n.member.Incarnations,
		Life:         courier.Life{Incarnation: hex.EncodeToString(f.ID.Raft[:]), Disk: f.DiskID()},
		Returned:     f.ID.Incarnation > 1,
		Tell:         n.member.Tell,
		NewID:        folder.NewID,
		Clock:        f.Clock,
		Log:          f.Log,
		Poll:         5 * f.Config.Tuning.GossipInterval,
		Stall:        5 * f.Config.Tuning.GossipInterval,
		Changes:      f.Changes,
	})
	return err
}

// openCases builds the accounts, and the cases that they work on.
func (n *Node) openCases() (err error) {
	f := n.folder
	n.accounts, err = access.New(access.Config{
		Store:        f.DB,
		Clock:        f.Clock,
		Cost:         f.Config.Tuning.Password,
		SecondFactor: secondFactorRoles(f.Config),
		AlertWays:    access.AlertWays{Mail: f.Config.Alerts.Relay != "", Phone: f.Config.Alerts.Gateway != ""},
		PasswordDays: f.Config.PasswordDays,
		Issuer:       "SERASI " + string(f.ID.Code),
		Log:          f.Log,
		Facts:        f.Facts,
	})
	if err != nil {
		return fmt.Errorf("accounts: %w", err)
	}
	if err := refuseCases(f); err != nil {
		return err
	}
	n.index, n.once = search.New(), once.New(f.DB, f.Clock, nil)
	conf := f.CaseConfig(n.index)
	conf.NoCases = f.Config.NoCases
	conf.Tell, conf.Off = n.accounts.TellLead, n.member.ClockIsOff
	// Cases and handoffs call each other, and n.handoffs does not exist yet.
	conf.Lets = func(c casework.Case) error { return n.handoffs.Editable(c) }
	conf.CheckingCustody = func(c casework.Case) bool { return n.handoffs.MayBeOutdated(c) }
	conf.NoteBack = func(tx casework.Tx, h casework.HandoffID) error { return n.handoffs.NoteBack(tx, h) }
	conf.Went = func(tx casework.Tx, c casework.Case) casework.BalaiCode { return n.handoffs.Went(tx, c) }
	if n.cases, err = caseload.New(conf); err != nil {
		return fmt.Errorf("cases: %w", err)
	}
	n.editor = formedit.New(f.Base(), n.cases.Forms(), n.accounts.Tell)
	n.waits = waits.Over(n.cases)
	if f.Config.IsDemo() { // nobody has a decree to type, and the calendar goes on saying that its dates are estimated
		n.waits.OmitDecreeTask()
	}
	f.DB.Watch(n.waits.Wrote)
	return nil
}

// refuseCases keeps a balai from starting with no-cases: nobody could work on its cases, or be
// told that they have no backup.
func refuseCases(f *folder.Folder) error {
	if !f.Config.NoCases {
		return nil
	}
	return f.DB.View(func(tx casework.Tx) error {
		return tx.All(table.Cases, func(string, string, func(any) error) (bool, error) {
			return false, casework.Faulty(casework.Fault{Field: "no-cases", Words: "is for a server without cases, and this folder holds some: take the setting out"})
		})
	})
}

// secondFactorRoles are the roles that must have a second factor on the pages: those
// who sign and accept, and those who keep the accounts.
func secondFactorRoles(c Config) []casework.Role {
	if c.Tuning.NoSecondFactor {
		return nil
	}
	return []casework.Role{casework.Head, casework.Supervisor, casework.AdminIT}
}

// openHandoffs builds the outbox and the inbox, which work before the admission too.
func (n *Node) openHandoffs() (err error) {
	f := n.folder
	n.handoffs, err = handoff.Open(handoff.Config{
		Jobs:       n.folder.Jobs,
		Base:       f.Base(),
		Federation: f.ID.Federation,
		Ledger:     n.member.Ledger(),
		Cases:      n.cases,
		TrailHead:  f.Trail().Head,
		Files:      packetFiles{f.DB},
		Peers:      n.member,
		NoCases:    n.member.HoldsNoCases,
		Older:      n.member.RunsEarlierRelease,
		Courier:    n.courier,
		Outage:     n.outage,
		BalaiName:  n.BalaiName,
		DutyPhone:  func(code casework.BalaiCode) string { return f.Names.Of(code).Phone },
		Sign:       f.ID.SignCommand,
		NewTimedID: folder.NewTimedID,
		Tell:       n.accounts.Tell,
		Letters:    func() handoff.Letters { return n.letters },
		Partners:   func() handoff.Partners { return n.partners },
		Point:      f.Config.Point,
		Step:       func(id casework.HandoffID, name string) func(error) { return n.tracer.Step(string(id), name) },
		MaxBackoff: f.Config.Tuning.RetryAtMost,

		Incarnation:       f.ID.Raft,
		ReadsRecords:      n.member.ReadsRecords,
		FollowsTakingBack: n.member.FollowsTakingBack,
		FollowsReturns:    n.member.FollowsReturns,
		EndStay:           n.cases.EndStay,
		MedicineAccess:    n.cases.Assistance().MedicineAccess,
		Preconnect:        n.member.Preconnect,
		Relayed:           n.member.IsRelayed,
	})
	return inRoom("handoffs", err)
}

// outage is for the features that are opened before the monitor.
func (n *Node) outage(code casework.BalaiCode) referral.Outage { return n.monitor.Outage(code) }

// packetFiles adapts the store to package handoff.
type packetFiles struct{ *store.DB }

func (f packetFiles) Partial(name string) (handoff.Partial, error) { return f.DB.Partial(name) }

func (n *Node) openLetters() (err error) {
	conf := n.folder.LetterConfig()
	conf.Handoffs, conf.Keys, conf.KeyValidAt = n.handoffs, n.member.LetterKeys, n.member.KeyValidAt
	conf.ReferralText = caseload.ReferralText
	n.letters, err = letter.New(conf)
	return inRoom("letters", err)
}

// openReports builds the monthly reports, and the import and export of tables.
func (n *Node) openReports() (err error) {
	f := n.folder
	n.reports, err = report.New(report.Config{
		Base: f.Base(), Calendar: caseload.CalendarOf, Tell: n.accounts.Tell, BalaiName: n.BalaiName,
		Spread: exchange.SheetWriter(f.Config.IsDemo()), Damaged: f.DamagedCases,
	})
	if err != nil {
		return fmt.Errorf("reports: %w", err)
	}
	n.waits.UseReports(n.reports)
	n.lists = caselist.New(caselist.Config{Base: f.Base(), Cases: n.cases, Tasks: n.waits, Invented: f.Config.IsDemo()})
	f.DB.AfterShred(func() {
		n.reports.Forget()
		n.lists.Refresh()
	})
	n.months = &report.Preparer{Service: n.reports, Cases: n.index.Len, Log: f.Log}
	n.exchange, err = exchange.New(exchange.Config{
		Base:    f.Base(),
		Cases:   n.cases,
		Files:   f.DB,
		Doubles: f.CaseConfig(n.index).Index.Doubles,
		Forget:  n.index.Remove,
		Copy:    n.cases.Export,
		Report:  n.reports.Get,
		Served:  n.reports.Served,

		BalaiName: n.BalaiName,
	})
	return inRoom("exchange", err)
}

// openDirectory builds what this node knows of other balai, and of partners that
// run none.
func (n *Node) openDirectory() (err error) {
	f := n.folder
	conf := directory.Config{
		Base:    f.Base(),
		Files:   n.cases,
		Names:   &f.Names,
		Gossip:  n.member.Gossip,
		Members: n.member.Codes,
		Older:   n.member.RunsEarlierRelease,
		Silent:  func() map[casework.BalaiCode]time.Time { return n.monitor.Silent() }, // the monitor is made later
		Courier: n.courier,
		Outage:  n.outage,
		Began:   n.reports.Beginning,
		TellFreed: func(tx casework.Tx, q directory.HeardInquiry) error {
			return n.accounts.Tell(tx, access.Notice{Kind: access.NoticeFreed, About: q.ID, By: n.BalaiName(q.From)}, q.By)
		},
		Obstacles: n.handoffs.CaseObstacles,
	}
	if every := f.Config.Tuning.GossipInterval; every > 0 {
		conf.Poll = 5 * every
	}
	if n.directory, err = directory.Open(conf); err != nil {
		return fmt.Errorf("directory: %w", err)
	}
	n.partners, err = partner.Open(partner.Config{Base: f.Base(), Cases: n.cases, Letters: n.letters, Blobs: f.DB})
	return inRoom("partners", err)
}

func (n *Node) openPrivacy() (err error) {
	n.privacy, err = access.NewPrivacy(access.PrivacyConfig{
		Accounts: n.accounts,
		Shred:    n.folder.DB.Shred,
		Zone:     n.folder.Zone,
		Keepers:  func() room.Keepers { return n.keepers },
		Forget: func(id casework.CaseID) { // what memory holds of a case goes before its key
			n.index.Remove(id)
			n.waits.Changed(id)
		},
	})
	return inRoom("privacy", err)
}

func (n *Node) openProposals() (err error) {
	n.proposals, err = programme.New(programme.Config{
		Base:    n.folder.Base(),
		Cases:   n.cases,
		Letters: n.letters,
	})
	return inRoom("programmes", err)
}

func (n *Node) openOutreach() (err error) {
	n.outreach, err = outreach.New(outreach.Config{
		Base:    n.folder.Base(),
		Cases:   n.cases,
		Courier: n.courier,
		Members: n.member.Codes,
	})
	n.doors.add(api.OutreachCalls(n.outreach), trips.Pages(n.outreach))
	return inRoom("outreach", err)
}

func (n *Node) openWorkshop() (err error) {
	n.workshop, err = workshop.New(workshop.Config{
		Base:    n.folder.Base(),
		Cases:   n.cases,
		Courier: n.courier,
	})
	if err != nil {
		return err
	}
	n.folder.DB.Watch(n.workshop.Wrote)
	n.directory.AddSource(n.workshop.Describe)
	return nil
}

func (n *Node) openTracing() (err error) {
	n.tracing, err = tracing.New(tracing.Config{
		Base: n.folder.Base(), Cases: n.cases, Courier: n.courier, Members: n.member.Codes, Phone: n.directory.Phone,
		Peers: n.member, State: n.member.StateTracing, Stated: n.member.StatedTracing, Poll: 5 * n.folder.Config.Tuning.GossipInterval,
	})
	n.folder.DB.Watch(n.tracing.Wrote)
	n.doors.add(api.TracingCalls(n.tracing), notices.Pages(n.tracing))
	return inRoom("tracing", err)
}

// openDistrict builds the register of what partners send, and shows our LKS to all balai.
func (n *Node) openDistrict() (err error) {
	n.directory.AddSource(n.listInstitutions)
	n.district, err = district.Open(district.Config{
		Base:     n.folder.Base(),
		Accounts: n.accounts,
		Cases:    n.cases,
		Partners: n.partners,
		Blobs:    n.folder.DB,
	})
	return inRoom("district", err)
}

// listInstitutions leaves out contact persons: they are known to this balai only.
func (n *Node) listInstitutions(r *directory.Registers) error {
	list, err := n.partners.Institutions()
	for _, p := range list {
		r.Institutions = append(r.Institutions, directory.Institution{
			Name:       p.Name,
			Region:     p.Region,
			Services:   p.Services,
			Grade:      p.Grade,
			GradeUntil: p.GradeUntil,
			Total:      p.Places.Total,
			Free:       p.Places.Free,
			Counted:    p.Places.Day,
		})
	}
	return err
}

// openRequests builds the requests from the public, and the port by which they come.
func (n *Node) openRequests() (err error) {
	n.requests, err = request.New(request.Config{
		Base:      n.folder.Base(),
		Port:      n.public,
		Way:       n.public,
		Cases:     n.cases,
		Courier:   n.courier,
		Poll:      2 * n.folder.Config.Tuning.GossipInterval,
		Directory: n.directory.All,
	})
	return inRoom("requests", err)
}

func (n *Node) openCounter() (err error) {
	n.counter, err = counter.New(counter.Config{
		Base:     n.folder.Base(),
		Cases:    n.cases,
		Requests: n.requests,
	})
	return inRoom("counter", err)
}

// inRoom puts the name of a room before its error, if there is one.
func inRoom(name string, err error) error {
	if err != nil {
		return fmt.Errorf("%s: %w", name, err)
	}
	return nil
}
