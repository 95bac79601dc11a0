package tasklist

import (
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// ownSources are those of the case file, of referrals, of letters, of data protection and of accounts. Features add theirs with Use.
var ownSources = []todo.Source{
	todo.Rows(notedHandoffsTable, ofNotedHandoff, todo.OutlivesDeath),
	todo.Rows(referral.PreparedTable.ReadOnly, ofPreparedRow, todo.UnderCases),
	todo.Rows(referral.OutsidesTable.ReadOnly, ofOutsideRow, todo.UnderCases|todo.OutlivesDeath),
	todo.Rows(letter.LetterCardsTable.ReadOnly, ofLetterCard, todo.OutlivesDeath),

	todo.Rows(caseload.RetractionsTable.ReadOnly, ofRetractionAndCopies, todo.UnderCases|todo.OutlivesDeath),
	todo.Rows(caseload.ChangesTable.ReadOnly, ofKeptChange, todo.UnderCases|todo.OutlivesDeath),
	{Table: table.Reviews, Read: ofChartNotices, Options: todo.UnderCases | todo.OutlivesDeath},
	{Table: table.Drafts, Read: ofDraftRow, Options: todo.UnderCases | todo.OutlivesDeath},

	todo.Rows(privacy.RequestsTable.ReadOnly, ofRequest, todo.UnderCases|todo.OutlivesDeath),
	todo.Rows(privacy.ErasuresTable.ReadOnly, ofErasure, todo.OutlivesDeath),
	todo.Rows(privacy.IncidentsTable.ReadOnly, ofBreach, 0),

	todo.Rows(domain.UsersTable, ofUser, 0),
	todo.Rows(access.BreakGlassTable.ReadOnly, ofGlass, todo.UnderCases|todo.OutlivesDeath),
	todo.Rows(access.SecondsTable.ReadOnly, ofSecond, 0),
	todo.Rows(access.NoticesTable.ReadOnly, ofNotice, todo.OutlivesDeath),
}

var draftsTable = stored.ReadOnly[caseload.Draft]{Name: table.Drafts}

func ofPreparedRow(r *todo.Reader, p referral.Draft) ([]todo.Task, error) {
	c, err := r.About(p.Case)
	if c != nil && c.State == domain.HandedOver && p.What.Act == "depart" { // earlier releases had the head sign that
		return nil, err
	}
	if c == nil && err == nil && p.What.Handoff != "" {
		err = applyHandoffConfidentiality(r, p.What.Handoff)
	}
	if err != nil {
		return nil, err
	}
	list := append(ofPrepared(p, c, r.Staff), ofBlocked(p, c, r.Staff)...)
	if p.What.Handoff == "" || len(list) == 0 {
		return list, nil
	}
	h, _, err := readHandoff(r.Tx, p.What.Handoff)
	for i := range list {
		list[i].TaskItem = aboutProposal(list[i].TaskItem, h)
	}
	return list, err
}

func ofLetterCard(r *todo.Reader, row letter.CardRow) ([]todo.Task, error) {
	l := row.Filing
	if l.State == letter.Delivered || l.Revoked || l.Replaced { // most letters end so, and must not make the index follow their case
		return nil, nil
	}
	h := referral.Handoff{Case: l.Case}
	if l.Case == "" && l.Handoff != "" && !l.State.Final() { // an answer belongs to the case that has come since
		if _, err := referral.HandoffsTable.Get(r.Tx, domain.NodeOwner, l.Handoff, &h); err != nil {
			return nil, err
		}
	}
	c, err := r.About(h.Case)
	if c == nil && err == nil && l.Handoff != "" {
		err = applyHandoffConfidentiality(r, l.Handoff)
	}
	if c != nil && err == nil && l.Handoff != "" && l.State.Final() {
		var o referral.PartnerReferral
		_, err := referral.OutsidesTable.Get(r.Tx, c.ID, l.Handoff, &o)
		return ofLateLetter(l, o, *c, r.Staff), err
	}
	return ofLetter(l, r.Balai, c, r.Staff), err
}

func ofOutsideRow(r *todo.Reader, o referral.PartnerReferral) ([]todo.Task, error) {
	c, err := r.About(o.Case)
	if c != nil && err == nil && o.State == referral.OutsideSent {
		e := todo.TaskItem{Case: o.Case, Number: o.Number, Words: o.Name, Path: "/rujukan/luar/" + string(o.ID), Since: o.At}
		if stop, err := r.OfPaper(e, disclosure.Partner(r.Balai, o.Partner, o.Name, o.Letter.Basis)); err != nil || stop != nil {
			return stop, err
		}
	}
	return ofOutside(o, c, r.Zone, r.Staff), err
}

func ofDraftRow(r *todo.Reader) ([]todo.Task, error) {
	ofNode := r.Owner == domain.NodeOwner
	visit := ofNode && strings.Contains(r.ID, " "+caseload.UnfiledVisit)
	if by, form, _ := strings.Cut(r.ID, " "); !visit && (ofNode || by == "" || strings.HasPrefix(form, "_")) {
		return nil, nil
	}
	d, err := draftsTable.Row(r.Tx, r.Owner, r.ID)
	if err != nil {
		return nil, err
	}
	if visit {
		return ofUnfiledVisit(r, d), nil
	}
	c, err := r.About(domain.CaseID(r.Owner))
	return ofDraft(d, c), err
}
