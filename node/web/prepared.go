package web

import (
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/web/ui"
)

func (v *visit) preparedPage() error { return v.showPrepared(nil) }

// showPrepared shows what waits for the head, with the form that was sent, or else its draft.
func (v *visit) showPrepared(f *ui.Form) error {
	p, err := v.cfg.Handoffs.Prepared(v.ctx, v.by, v.part("siapan"))
	if err != nil {
		return err
	}
	if f == nil {
		f = v.form("siapan-"+p.ID, p.Case)
	}
	f.Case = p.Case
	lacks := p.LacksConsent && len(p.What.About()) == 1 && v.may(casework.Offer)
	if h, err := v.cfg.Handoffs.Get(v.ctx, v.by, p.What.Handoff); p.What.Handoff != "" && err == nil {
		v.whose = v.handoffSubject(h)
	} else if p.Case != "" {
		v.aboutCase(p.Case)
	}
	page := ui.PageProps{Title: v.t("prepared.title"), Head: preparedName(v, p), Form: f}
	return v.show(page, preparedBody(v, f, p, lacks))
}

// signPrepared sends what was prepared, once what it rests on is recorded: the
// consent that was given just now, or another basis.
func (v *visit) signPrepared(f *ui.Form, id string, version uint64) (p referral.Prepared, err error) {
	if givesConsent(f) || f.Value("basis") != "" {
		if p, err = v.cfg.Handoffs.Prepared(v.ctx, v.by, id); err != nil || len(p.What.About()) == 0 {
			return p, err
		}
		if !givesConsent(f) {
			p, err = v.cfg.Handoffs.ChangePrepared(v.ctx, v.by, id, version, withBasis(p.What, casework.Basis(f.Value("basis")), f.Trim("basisWhy")))
			version = p.Version
		} else if p.Version == version { // another version may name somebody else than the page did
			err = v.recordConsent(f, p.What.About()[0], p.To, v.t("refer.purpose"))
		}
	}
	if err != nil {
		return p, err
	}
	return v.cfg.Handoffs.SignPrepared(v.ctx, v.by, id, version)
}

func withBasis(what referral.NewPrepared, basis casework.Basis, why string) referral.NewPrepared {
	if what.Offer != nil {
		o := *what.Offer
		o.Basis, o.BasisWhy, what.Offer = basis, why, &o
	} else {
		o := *what.Outside
		o.Basis, o.BasisWhy, what.Outside = basis, why, &o
	}
	return what
}

// preparedAct signs, sends back or drops it.
func (v *visit) preparedAct() (err error) {
	id, version := v.part("siapan"), v.version()
	f := v.form("siapan-"+id, "")
	var p referral.Prepared
	switch f.Value("buat") {
	case "kirim":
		p, err = v.signPrepared(f, id, version)
	case "kembalikan":
		p, err = v.cfg.Handoffs.ReturnPrepared(v.ctx, v.by, id, version, f.Trim("text"))
	case "batal":
		p, err = v.cfg.Handoffs.DropPrepared(v.ctx, v.by, id, version)
	default:
		return casework.Invalid.Because("there is no such step of a handoff")
	}
	f.Case = p.Case // the draft lies under the case, so that it is erased with it
	if err != nil {
		return v.showFaults(f, err, v.showPrepared)
	}
	return v.donePrepared(f, p)
}

// donePrepared leads on to what has become of a preparation.
func (v *visit) donePrepared(f *ui.Form, p referral.Prepared) error {
	switch {
	case len(p.Sent) > 0 && p.What.Outside != nil:
		return v.done(f, sentPath(p, p.Sent[0]), v.referralNotice(p.Sent[0]))
	case len(p.Sent) > 0:
		return v.done(f, sentPath(p, p.Sent[0]), v.t("prepared.done."+p.State))
	case p.State == referral.PreparedReturned || p.State == referral.PreparedDropped:
		return v.done(f, sentListPath, v.t("prepared.done."+p.State))
	}
	return v.done(f, preparedPath(p), v.preparedNotice(p))
}

// sentPath is the page of what became of a preparation.
func sentPath(p referral.Prepared, id casework.HandoffID) string {
	if p.What.Outside != nil {
		return "/rujukan/luar/" + string(id)
	}
	return "/rujukan/" + string(id)
}
