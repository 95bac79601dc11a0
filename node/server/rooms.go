package server

import (
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"serasi/node/api/staffapi"
	"serasi/node/api/webhook"
	"serasi/node/care/fieldwork"
	"serasi/node/care/medicines"
	"serasi/node/care/outreach"
	"serasi/node/care/shift"
	"serasi/node/care/workshop"
	"serasi/node/cases/carers"
	"serasi/node/cases/caseload"
	"serasi/node/cases/datarights"
	"serasi/node/cases/familytracing"
	"serasi/node/cases/letter"
	"serasi/node/cases/restorereview"
	"serasi/node/cases/search"
	"serasi/node/cluster/alert"
	"serasi/node/cluster/peerqueue"
	"serasi/node/cluster/upgrade"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/office/batch"
	"serasi/node/office/caselist"
	"serasi/node/office/circular"
	"serasi/node/office/formedit"
	"serasi/node/office/frontdesk"
	"serasi/node/office/importexport"
	"serasi/node/office/publicrequest"
	"serasi/node/office/report"
	"serasi/node/office/report/national"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/idempotency"
	"serasi/node/platform/store"
	"serasi/node/referrals/custody"
	"serasi/node/referrals/directory"
	"serasi/node/referrals/handoff"
	"serasi/node/referrals/merger"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
	"serasi/node/referrals/programme"
	"serasi/node/server/datadir"
	"serasi/node/web"
	"serasi/node/web/care/outreachui"
	"serasi/node/web/cases/familytracingui"
)

// rooms are the use cases of a node. A new one is created in features.go, and gets a field here and a line in all.
type rooms struct {
	accounts  *access.Accounts
	index     *search.Index
	cases     *caseload.Cases
	counter   *frontdesk.Service
	waits     *tasklist.Index
	courier   *peerqueue.Courier
	handoffs  *handoff.Service
	letters   *letter.Service
	outreach  *outreach.Service
	reports   *report.Service
	lists     *caselist.Service
	months    *report.Preparer
	national  *national.Service
	exchange  *importexport.Service
	proposals *programme.Service
	directory *directory.Directory
	workshop  *workshop.Service
	partners  *partner.Register
	district  *partnerintake.Register
	apps      *partnerapp.Service
	webhooks  *webhook.Service
	requests  *publicrequest.Service
	wishes    *datarights.Service
	privacy   *access.Privacy
	tracing   *familytracing.Service
	batches   *batch.Service
	editor    *formedit.Service
	mergers   *merger.Service
	shifts    *shift.Service
	medicines *medicines.Service
	carers    *carers.Service
	setAside  *restorereview.Service
	changes   *web.Changes
	fieldwork *fieldwork.Service
	once      *idempotency.Book
	releases  *upgrade.Service
	custody   *custody.Service
	circulars *circular.Service
	alerts    []*alert.Sender
	keepers   feature.Keepers
}

// all is the one list of rooms, in the order in which they answer a fact. Their keepers, what they
// have given to others and their work in the background follow from it.
func (r *rooms) all() []feature.Answerer {
	return []feature.Answerer{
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
	n.keepers = feature.KeepersOf(roomsThatAre[feature.Room](n)...)
	tables := table.All()
	return errors.Join(n.keepers.Check(tables), table.Check(tables), care.CheckKinds(tables), n.folder.Facts.Reach(n.all()...))
}

func (n *Node) openCourier() (err error) {
	f := n.folder
	n.courier, err = peerqueue.New(peerqueue.Config{
		Self:         f.ID.Balai(),
		Store:        f.DB,
		Members:      n.member.Codes,
		Incarnations: n.member.Incarnations,
		Life:         peerqueue.Life{Incarnation: hex.EncodeToString(f.ID.Raft[:]), Disk: f.DiskID()},
		Returned:     f.ID.Incarnation > 1,
		Tell:         n.member.Tell,
		Releases:     n.member.SupportOf,
		NewID:        datadir.NewID,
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
		OwnPasswords: !f.Config.IsRehearsal(), // the accounts of a demo share a published password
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
	n.index, n.once = search.New(), idempotency.New(f.DB, f.Clock, nil)
	conf := f.CaseConfig(n.index)
	conf.NoCases = f.Config.NoCases
	conf.Tell, conf.Off = n.accounts.TellLead, n.member.ClockIsOff
	// Cases and handoffs call each other, and n.handoffs does not exist yet.
	conf.Lets = func(c domain.Case) error { return n.handoffs.Editable(c) }
	conf.CheckingCustody = func(c domain.Case) bool { return n.handoffs.MayBeOutdated(c) }
	conf.NoteBack = func(tx domain.Tx, h domain.HandoffID) error { return n.handoffs.NoteBack(tx, h) }
	conf.Went = func(tx domain.Tx, c domain.Case) domain.BalaiCode { return n.handoffs.Went(tx, c) }
	if n.cases, err = caseload.New(conf); err != nil {
		return fmt.Errorf("cases: %w", err)
	}
	n.editor = formedit.New(f.Base(), n.cases.Forms(), n.accounts.Tell)
	n.waits = tasklist.Over(n.cases)
	if f.Config.IsDemo() { // nobody has a decree to type, and the calendar goes on saying that its dates are estimated
		n.waits.OmitDecreeTask()
	}
	f.DB.Watch(n.waits.Wrote)
	return nil
}

// refuseCases keeps a balai from starting with no-cases: nobody could work on its cases, or be
// told that they have no backup.
func refuseCases(f *datadir.Folder) error {
	if !f.Config.NoCases {
		return nil
	}
	return f.DB.View(func(tx domain.Tx) error {
		return tx.All(table.Cases, func(string, string, func(any) error) (bool, error) {
			return false, domain.Faulty(domain.Fault{Field: "no-cases", Words: "is for a server without cases, and this folder holds some: take the setting out"})
		})
	})
}

// secondFactorRoles are the roles that must have a second factor on the pages: those
// who sign and accept, and those who keep the accounts.
func secondFactorRoles(c datadir.Config) []domain.Role {
	if c.Tuning.NoSecondFactor {
		return nil
	}
	return []domain.Role{domain.Head, domain.Supervisor, domain.AdminIT}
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
		Releases:   n.member.SupportOf,
		Courier:    n.courier,
		Outage:     n.outage,
		BalaiName:  n.BalaiName,
		DutyPhone:  func(code domain.BalaiCode) string { return f.Names.Of(code).Phone },
		Sign:       f.ID.SignCommand,
		NewTimedID: datadir.NewTimedID,
		Tell:       n.accounts.Tell,
		Letters:    func() handoff.Letters { return n.letters },
		Partners:   func() handoff.Partners { return n.partners },
		Point:      f.Config.Point,
		Step:       func(id domain.HandoffID, name string) func(error) { return n.tracer.Step(string(id), name) },
		MaxBackoff: f.Config.Tuning.RetryAtMost,

		Incarnation:    f.ID.Raft,
		EndStay:        n.cases.EndStay,
		MedicineAccess: n.cases.Assistance().MedicineAccess,
		Preconnect:     n.member.Preconnect,
		Relayed:        n.member.IsRelayed,
	})
	return inRoom("handoffs", err)
}

// outage is for the features that are opened before the monitor.
func (n *Node) outage(code domain.BalaiCode) referral.Outage { return n.monitor.Outage(code) }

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
		Spread: importexport.SheetWriter(f.Config.IsDemo()), Damaged: f.DamagedCases,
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
	n.exchange, err = importexport.New(importexport.Config{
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
		Base:     f.Base(),
		Files:    n.cases,
		Names:    &f.Names,
		Gossip:   n.member.Gossip,
		Members:  n.member.Codes,
		Releases: n.member.SupportOf,
		Silent:   func() map[domain.BalaiCode]time.Time { return n.monitor.Silent() }, // the monitor is made later
		Courier:  n.courier,
		Outage:   n.outage,
		Began:    n.reports.Beginning,
		TellFreed: func(tx domain.Tx, q directory.HeardInquiry) error {
			return n.accounts.Tell(tx, access.Notice{Kind: access.NoticeFreed, About: q.ID, By: n.BalaiName(q.From)}, q.By)
		},
		Obstacles:     n.handoffs.CaseObstacles,
		ZoneCorrected: n.reopenInNewZone,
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
		Keepers:  func() feature.Keepers { return n.keepers },
		Forget: func(id domain.CaseID) { // what memory holds of a case goes before its key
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
	n.doors.add(staffapi.OutreachCalls(n.outreach), outreachui.Pages(n.outreach))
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
	n.tracing, err = familytracing.New(familytracing.Config{
		Base: n.folder.Base(), Cases: n.cases, Courier: n.courier, Members: n.member.Codes, Phone: n.directory.Phone,
		Peers: n.member, State: n.member.StateTracing, Stated: n.member.StatedTracing, Poll: 5 * n.folder.Config.Tuning.GossipInterval,
	})
	n.folder.DB.Watch(n.tracing.Wrote)
	n.doors.add(staffapi.TracingCalls(n.tracing), familytracingui.Pages(n.tracing))
	return inRoom("tracing", err)
}

// openDistrict builds the register of what partners send, and shows our LKS to all balai.
func (n *Node) openDistrict() (err error) {
	n.directory.AddSource(n.listInstitutions)
	n.district, err = partnerintake.Open(partnerintake.Config{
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
	n.requests, err = publicrequest.New(publicrequest.Config{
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
	n.counter, err = frontdesk.New(frontdesk.Config{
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
