package fieldwork

import (
	"bytes"
	"context"
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/internal/writehook"
)

// addToCase calls the use case of the entry's kind. Each is exactly one write.
func (a *attempt) addToCase(ctx context.Context) (err error) {
	cases, e, id, at := a.cfg.Cases, a.entry, a.card.Case, a.card.At
	by := a.by
	by.FromField = true
	switch e.Kind {
	case KindVisit:
		_, err = cases.AddNote(ctx, by, id, a.note(e.Values.One("text")))
	case KindPerson:
		_, err = cases.AddNote(ctx, by, id, a.note(e.personInWords()))
	case KindService:
		service, faults := e.service(a.day())
		if faults != nil {
			return faults
		}
		service.Provider = a.writer.Name
		_, err = cases.Care().Services.Add(ctx, by, id, service)
	case KindConsent:
		_, err = cases.AddConsent(ctx, by, id, e.consent(at))
	case KindPhoto, KindSignature:
		d := casework.Document{Kind: "photo", Title: e.Values.One("title"), At: at, Addendum: true}
		if e.Kind == KindSignature {
			d.Kind = "consent"
		}
		_, err = cases.AddDocument(ctx, by, id, d, bytes.NewReader(e.Picture))
	case KindForm:
		err = cases.Forms().Fill(ctx, by, id, caseload.Filling{
			Form: e.Form, At: at, Answers: e.Answers, AnyVersion: a.card.accepts(FormChanged), OverNewer: a.card.accepts(NewerAnswers),
		})
	}
	return err
}

func (a *attempt) note(text string) casework.Note {
	n := casework.Note{Kind: "visit", At: a.card.At, Text: text, FollowUp: a.entry.Values.One("followUp"), Addendum: true}
	if a.writer.ID != a.by.User {
		n.Activity = "Ditulis di lapangan oleh " + a.writer.Name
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
	if casework.Urgency(e.Values.One("urgency")) == casework.Within24h {
		lines = append(lines, "Darurat: perlu pertolongan dalam 24 jam.")
	}
	return strings.Join(lines, "\n")
}

// register opens a case. If somebody has said that the person is known, it adds to their case or opens a new episode.
func (a *attempt) register(ctx context.Context) error {
	in := a.entry.intake(a.card.At)
	if a.card.Case != "" {
		continues, err := a.knownCaseContinues(ctx)
		if err != nil {
			return err
		}
		if continues {
			return a.addToCase(writehook.With(ctx, a.aroundAddition))
		}
		in.Again = a.card.Case
	} else if err := a.checkNoDuplicate(ctx, in.Claims); err != nil {
		return err
	}
	in.AlreadyWaits = true
	registration := caseload.Registration{Intake: in, People: []caseload.Newcomer{{}}}
	_, err := a.cfg.Cases.Forms().RegisterWith(ctx, a.by, registration, a.afterRegistration)
	return err
}

// knownCaseContinues reports whether the person's case is still open here, and is as confidential as the entry.
func (a *attempt) knownCaseContinues(ctx context.Context) (continues bool, err error) {
	err = a.cfg.ReadCase(ctx, a.by, casework.Find, ofEntry, a.card.Case, func(_ *casework.Reader, c casework.Case) error {
		ended := slices.Contains([]casework.State{casework.Closed, casework.HandedOver}, c.State)
		continues = !ended && c.Covers(casework.Case{Secrecy: a.card.Groups})
		return nil
	})
	return continues, err
}

func (a *attempt) checkNoDuplicate(ctx context.Context, claims []casework.Claim) error {
	if a.card.accepts(Duplicate) {
		return nil
	}
	if !a.cfg.Cases.ProgressKnown() {
		return casework.Unavailable.Because("the search index is still being built; look for an earlier registration later")
	}
	suspects, err := a.cfg.Cases.Suspects(ctx, a.by, claims)
	if len(suspects) > 0 {
		return waitError(Duplicate)
	}
	return err
}
