package tasklist

import (
	"errors"
	"slices"
	"strings"

	"serasi/node/care/outreach"
	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/directory"
)

// standaloneTables are the tables in which each row can wait by itself, and who says what waits.
var standaloneTables = map[table.Name]standalone{
	table.Handoffs:             {read: rowsBy((*reader).ofNotedHandoff)},
	table.LetterCards:          {read: rowsBy((*reader).ofLetterCard)},
	table.PartnerReferralCards: {read: rowsBy((*reader).ofInbound)},
	table.Proposals:            {read: rowsBy((*reader).ofProposal)},
	table.RequestCards:         {read: rowsBy((*reader).ofPublicRequest)},
	table.InquiryIndex:         {read: rowsBy((*reader).ofEcho)},
	table.OpenTickets:          {read: rowsBy((*reader).ofTicket)},
	table.TracingMatters:       {read: rowsBy((*reader).ofTracing)},
	table.Complaints:           {read: rowsWithStaff(ofComplaint)},
	table.Imports:              {read: rowsWithStaff(ofUpload)},
	table.Incidents:            {read: rowsWithStaff(ofBreach)},
	table.Seconds:              {read: rowsWithStaff(ofSecond)},
	table.Notices:              {read: rowsWithStaff(ofNotice)},
	table.HeardInquiries:       {read: rowsAlone(ofHeard)},
	table.Erasures:             {read: rowsAlone(ofErasure)},
	table.Users:                {read: rowsBy((*reader).ofUser)},
	table.Settings:             {read: (*reader).ofSetting},

	table.SiteChecks: {
		read: rowsBy(func(r *reader, _ *entry, c directory.SiteCheck) ([]AssignedTask, error) { return r.ofSiteCheck(c), nil }),
	},
	table.Trips: {read: rowsBy(func(r *reader, _ *entry, t outreach.Trip) ([]AssignedTask, error) {
		return ofTrip(t, r.cfg.Zone, r.staff), nil
	})},

	table.FieldCards: {read: rowsBy((*reader).ofFieldCard)},

	table.SetAside: {read: rowsBy((*reader).ofSetAside)},
	table.Wishes:   {read: rowsBy((*reader).ofNotice)},

	table.Retractions: {underCases: true, read: rowsBy((*reader).ofRetractionAndCopies)},
	table.Changes:     {underCases: true, read: rowsBy((*reader).ofKeptChange)},
	table.Reviews:     {underCases: true, read: (*reader).ofChartNotices},

	table.Prepared:   {underCases: true, read: rowsBy((*reader).ofPrepared)},
	table.Outsides:   {underCases: true, read: rowsBy((*reader).ofOutside)},
	table.Provisions: {underCases: true, read: rowsBy((*reader).ofProvision)},
	table.Nominees:   {underCases: true, read: rowsBy((*reader).ofNomination)},
	table.Requests:   {underCases: true, read: rowsBy((*reader).ofRequest)},
	table.BreakGlass: {underCases: true, read: rowsAlone(ofGlass)},
	table.Drafts:     {underCases: true, read: (*reader).ofDraft},
	table.WorkOrders: {
		underCases: true, read: rowsBy(func(r *reader, _ *entry, o workshop.Order) ([]AssignedTask, error) { return r.ofWorkOrder(o) }),
	},
}

type standalone struct {
	underCases bool // its rows have other owners than the node
	read       rowReader
}

// A rowReader says what waits because of the row t.at, and notes in t which case that is about.
type rowReader func(r *reader, t *entry, decode func(any) error) ([]AssignedTask, error)

func rowsBy[T any](of func(*reader, *entry, T) ([]AssignedTask, error)) rowReader {
	return func(r *reader, t *entry, decode func(any) error) ([]AssignedTask, error) {
		var v T
		if err := decode(&v); err != nil {
			return nil, err
		}
		return of(r, t, v)
	}
}

func rowsWithStaff[T any](of func(T, Staff) []AssignedTask) rowReader {
	return rowsBy(func(r *reader, _ *entry, v T) ([]AssignedTask, error) { return of(v, r.staff), nil })
}

func rowsAlone[T any](of func(T) []AssignedTask) rowReader {
	return rowsWithStaff(func(v T, _ Staff) []AssignedTask { return of(v) })
}

// ofRow reads a row of standaloneTables; nil if nothing waits because of it.
func (r *reader) ofRow(at row, decode func(any) error) (t *entry, err error) {
	t = &entry{at: at}
	t.tasks, err = standaloneTables[at.table].read(r, t, decode)
	if t.silenceIfDead(); err != nil || len(t.tasks)+len(t.news) == 0 && !t.followsCase {
		return nil, err
	}
	return t, nil
}

func (r *reader) ofPrepared(t *entry, p referral.Draft) ([]AssignedTask, error) {
	c, err := r.about(t, p.Case)
	if c != nil && c.State == domain.HandedOver && p.What.Act == "depart" { // earlier releases had the head sign that
		return nil, err
	}
	if c == nil && err == nil && p.What.Handoff != "" {
		err = r.applyHandoffConfidentiality(t, p.What.Handoff)
	}
	if err != nil {
		return nil, err
	}
	list := append(ofPrepared(p, c, r.staff), ofBlocked(p, c, r.staff)...)
	if p.What.Handoff == "" || len(list) == 0 {
		return list, nil
	}
	h, _, err := r.handoff(p.What.Handoff)
	for i := range list {
		list[i].TaskItem = aboutProposal(list[i].TaskItem, h)
	}
	return list, err
}

func (r *reader) ofLetterCard(t *entry, l letter.Card) ([]AssignedTask, error) {
	h := referral.Handoff{Case: l.Case}
	if l.Case == "" && l.Handoff != "" && !l.State.Final() { // an answer belongs to the case that has come since
		if _, err := r.tx.Get(table.Handoffs, domain.NodeOwner, string(l.Handoff), &h); err != nil {
			return nil, err
		}
	}
	c, err := r.about(t, h.Case)
	if c == nil && err == nil && l.Handoff != "" {
		err = r.applyHandoffConfidentiality(t, l.Handoff)
	}
	if c != nil && err == nil && l.Handoff != "" && l.State.Final() {
		var o referral.PartnerReferral
		_, err := r.tx.Get(table.Outsides, string(c.ID), string(l.Handoff), &o)
		return ofLateLetter(l, o, *c, r.staff), err
	}
	return ofLetter(l, r.cfg.Balai, c, r.staff), err
}

func (r *reader) ofOutside(t *entry, o referral.PartnerReferral) ([]AssignedTask, error) {
	c, err := r.about(t, o.Case)
	if c != nil && err == nil && o.State == referral.OutsideSent {
		e := TaskItem{Case: o.Case, Number: o.Number, Words: o.Name, Path: "/rujukan/luar/" + string(o.ID), Since: o.At}
		if stop, err := r.ofPaper(e, disclosure.Partner(r.cfg.Balai, o.Partner, o.Name, o.Letter.Basis)); err != nil || stop != nil {
			return stop, err
		}
	}
	return ofOutside(o, c, r.cfg.Zone, r.staff), err
}

func (r *reader) ofEcho(t *entry, q Echo) ([]AssignedTask, error) {
	c, err := r.about(t, q.Case)
	return ofEcho(q, c, r.staff), err
}

func (r *reader) ofDraft(t *entry, decode func(any) error) ([]AssignedTask, error) {
	ofNode := t.at.owner == domain.NodeOwner
	visit := ofNode && strings.Contains(t.at.id, " "+caseload.UnfiledVisit)
	if by, form, _ := strings.Cut(t.at.id, " "); !visit && (ofNode || by == "" || strings.HasPrefix(form, "_")) {
		return nil, nil
	}
	var d caseload.Draft
	if err := decode(&d); err != nil {
		return nil, err
	}
	if visit {
		return r.ofUnfiledVisit(d), nil
	}
	c, err := r.about(t, domain.CaseID(t.at.owner))
	return ofDraft(d, c), err
}

func (r *reader) ofSetting(t *entry, decode func(any) error) ([]AssignedTask, error) {
	if t.at == suspensionRow {
		return rowsAlone(ofSuspension)(r, t, decode)
	}
	if t.at == gapsRow {
		return rowsAlone(ofGaps)(r, t, decode)
	}
	if t.at == formerFoldersRow {
		return rowsAlone(ofFormerFolders)(r, t, decode)
	}
	if strings.HasPrefix(t.at.id, restorestate.UncheckedRow) {
		return rowsBy((*reader).ofUnchecked)(r, t, decode)
	}
	if t.at == mergersRow {
		return ofMergers(decode)
	}
	if t.at != profileRow {
		return nil, nil
	}
	var p directory.Profile
	if err := decode(&p); err != nil {
		return nil, err
	}
	sites, err1 := r.ofUncheckedSites(p)
	letterhead, err2 := r.ofLetterhead(p)
	return slices.Concat(ofName(p), r.ofZone(p), sites, letterhead), errors.Join(err1, err2)
}
