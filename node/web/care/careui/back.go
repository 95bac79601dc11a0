package careui

import (
	"net/http"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/web/ui"
)

// Whoever gives a person's doses says here that they are back from a transfer. Nurses cannot open the transfer's own page.

// isAway reports whether the reader can say that the person is back.
func (m medicineDay) isAway() bool {
	return m.Gives && m.Journey != nil && m.Journey.Place != journey.Disputed
}

func (v *pageRequest) showBack(f *ui.Form) error {
	m, err := v.readMedicines("")
	if err != nil {
		return err
	}
	return v.showOwn(http.StatusOK, ui.PageProps{Title: v.T("handoff.step.sudah-kembali"), Form: f}, backBody(v, f, m))
}

// sayBack leads on to the question what was given meanwhile, because no dose is scheduled before its answer.
func (v *pageRequest) sayBack() error {
	m, err := v.readMedicines("")
	if err != nil {
		return err
	}
	if !m.isAway() {
		return domain.Conflict.Because("a colleague has answered meanwhile, so nothing was saved; look at the list again")
	}
	_, err = v.Handoffs.AddNote(v.Ctx, v.By, m.Journey.Handoff, referral.NewHandoffNote{Kind: referral.NoteReturned})
	next := v.backToRound(v.ownHome("obat"))
	if len(m.Status.Lines) > 0 {
		next = m.show.Link("/kembali")
	}
	return v.Finish(v.Form(), err, v.showBack, next, v.T("handoff.note.done"))
}
