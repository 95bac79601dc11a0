package fieldwork

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/data/writehook"
)

// addToCase calls the use case of the entry's kind. Each is exactly one write.
func (a *attempt) addToCase(ctx context.Context) (err error) {
	cases, e, id, at := a.cfg.Cases, a.entry, a.card.Case, a.card.At
	by := a.by
	by.FromField = true
	switch e.Kind {
	case KindVisit:
		_, err = cases.Alarms().AddNote(ctx, by, id, a.note(e.Values.One("text")), e.fears())
	case KindPerson:
		_, err = cases.Alarms().AddNote(ctx, by, id, a.note(e.personInWords()), e.fears())
	case KindIncident:
		report := e.incident()
		report.At, report.Entry = at, domain.NoteID(a.card.ID)
		_, err = cases.ReportIncident(ctx, by, id, report)
	case KindService:
		service, faults := e.service(a.day())
		if faults != nil {
			return faults
		}
		service.Provider = a.writer.NameAt(a.card.At)
		_, err = cases.Care().Services.Add(ctx, by, id, service)
	case KindConsent:
		_, err = cases.AddConsent(ctx, by, id, e.consent(at))
	case KindPhoto, KindSignature:
		d := domain.Document{Kind: "photo", Title: e.Values.One("title"), At: at, Addendum: true}
		if e.Kind == KindSignature {
			d.Kind = "consent"
		}
		_, err = cases.AddDocument(ctx, by, id, d, bytes.NewReader(e.Picture))
	case KindForm:
		err = cases.Forms().Fill(ctx, by, id, caseforms.Filling{
			Form: e.Form, At: at, Answers: e.Answers, OverNewer: a.card.accepts(NewerAnswers),
		})
	}
	return err
}

func (a *attempt) note(text string) domain.Note {
	n := domain.Note{Kind: "visit", At: a.card.At, Text: text, FollowUp: a.entry.Values.One("followUp"), Addendum: true}
	n.ID = domain.NoteID(a.card.ID)
	if a.writer.ID != a.by.User {
		n.Activity = "Ditulis di lapangan oleh " + a.writer.NameAt(a.card.At)
	}
	return n
}

// personInWords keeps what was typed about somebody who had a case already, without changing who that case says they are.
func (e FieldEntry) personInWords() string {
	lines := []string{"Didata lagi di lapangan."}
	for _, field := range [][2]string{
		{"name", "Nama"}, {"sex", "Jenis kelamin"}, {"born", "Lahir"}, {"age", "Umur"}, {"nik", "NIK"}, {"mother", "Ibu kandung"},
		{"domicile", "Alamat"}, {"village", "Desa"}, {"phone", "Telepon"}, {"cluster", "Klaster"}, {"ppks", "Kategori PPKS"},
		{"ragam", "Ragam disabilitas"}, {"need", "Kebutuhan"},
	} {
		if values := e.Values[field[0]]; len(values) > 0 {
			lines = append(lines, field[1]+": "+strings.Join(values, ", "))
		}
	}
	if domain.Urgency(e.Values.One("urgency")) == domain.Within24h {
		lines = append(lines, "Darurat: perlu pertolongan dalam 24 jam.")
	}
	return strings.Join(lines, "\n")
}

// register opens a case. If somebody has said that the person is known, it adds to their case or opens a new episode.
func (a *attempt) register(ctx context.Context) error {
	in := a.entry.intake(a.card.At)
	known, groups, err := a.knownCaseAndGroups(ctx)
	if err != nil {
		return err
	}
	if a.card.Case == "" {
		if err := a.checkNoDuplicate(ctx, in.Claims); err != nil {
			return err
		}
	} else if a.continues(known) {
		return a.addToCase(writehook.With(ctx, a.aroundAddition))
	}
	in.Again, in.Confidentiality = a.card.Case, groups
	in.AlreadyWaits = true
	registration := caseload.Registration{Intake: in, People: []caseload.Newcomer{{}}}
	_, err = a.cfg.Cases.Forms().RegisterWith(ctx, a.by, registration, a.afterRegistration)
	return err
}

// knownCaseAndGroups returns the case that somebody has said is the person's, and the groups in which a new case must open:
// those of that case, and of all entries about the person. A mere match adds none, because the new case would reveal it.
func (a *attempt) knownCaseAndGroups(ctx context.Context) (known domain.Case, groups []domain.ConfidentialityGroup, err error) {
	var children []Card
	err = a.cfg.ReadVia(ctx, a.by, domain.Find, ofEntry, func(r *domain.GuardedTx) (err error) {
		if err := mayEver(r, a.by); err != nil {
			return err
		}
		if children, err = childrenOf(r, a.card.ID); err != nil || a.card.Case == "" {
			return err
		}
		known, err = r.Case(domain.Find, a.card.Case)
		return err
	})
	groups = joinGroups(a.card.Groups, known.Groups())
	for _, child := range children {
		groups = joinGroups(groups, child.Groups)
	}
	return known, groups, err
}

// continues reports whether the person's case is still open here, and is as confidential as the entry.
func (a *attempt) continues(known domain.Case) bool {
	ended := slices.Contains([]domain.State{domain.Closed, domain.HandedOver}, known.State)
	return !ended && known.Covers(domain.Case{Confidentiality: a.card.Groups})
}

func (a *attempt) checkNoDuplicate(ctx context.Context, claims []domain.IdentityDetail) error {
	if a.card.accepts(Duplicate) {
		return nil
	}
	if !a.cfg.Cases.ProgressKnown() {
		return domain.Unavailable.Because("the search index is still being built; look for an earlier registration later")
	}
	suspects, err := a.cfg.Cases.Suspects(ctx, a.by, claims)
	if len(suspects) > 0 {
		return waitError(Duplicate)
	}
	return err
}
