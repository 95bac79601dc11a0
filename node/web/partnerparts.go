package web

import (
	"io"
	"strconv"

	"serasi/node/casework"
	"serasi/node/district"
	"serasi/node/partner"
	"serasi/node/web/ui"
)

func (v *visit) partnerCode() casework.BalaiCode { return casework.BalaiCode(v.part("mitra")) }

func (v *visit) addPartnerScan() error {
	f, err := v.plain(), casework.Faulty(casework.Fault{Field: "file", Words: "is missing"})
	if v.sent != nil {
		_, err = v.cfg.Partners.AddScan(v.ctx, v.by, v.partnerCode(), f.Trim("title"), v.sent)
	}
	return v.finish(f, err, v.showPartner, "/mitra/"+v.part("mitra"), v.t("partner.saved"))
}

func (v *visit) openPartnerScan() error {
	scan, content, err := v.cfg.Partners.OpenScan(v.ctx, v.by, v.partnerCode(), v.part("scan"))
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }() // only read
	h := v.w.Header()
	h.Set("Content-Type", scan.Media)
	h.Set("Content-Length", strconv.FormatInt(scan.Size, 10))
	h.Set("Content-Disposition", `attachment; filename="`+scan.FileName()+`"`)
	_, _ = io.Copy(v.w, content) // the browser notices a short file by its length
	return nil
}

func (v *visit) dropPartnerScan() error {
	err := v.cfg.Partners.DropScan(v.ctx, v.by, v.partnerCode(), v.part("scan"))
	return v.pressed(err, "/mitra/"+v.part("mitra"), v.t("partner.saved"))
}

// readFreePlaces turns what is no number into one that the use case refuses.
func readFreePlaces(f *ui.Form) partner.FreePlaces {
	return partner.FreePlaces{Total: numberOrInvalid(f, "total"), Free: numberOrInvalid(f, "free")}
}

func (v *visit) setPartnerPlaces() error {
	f := v.plain()
	err := v.cfg.Partners.SetPlaces(v.ctx, v.by, v.partnerCode(), readFreePlaces(f))
	return v.finish(f, err, v.showPartner, "/mitra/"+v.part("mitra"), v.t("partner.places.saved"))
}

func (v *visit) partnerAccountsPage() error {
	if v.wantsTable() {
		return v.takeAway(v.cfg.District.AccountsTable(v.ctx, v.by, v.partnerCode(), v.display.Lang))
	}
	return v.showPartnerAccounts(v.plain())
}

func (v *visit) showPartnerAccounts(f *ui.Form) error {
	list, err := v.cfg.District.Accounts(v.ctx, v.by, v.partnerCode())
	if err != nil {
		return err
	}
	p, _, err := v.cfg.Partners.Partner(v.ctx, v.by, v.partnerCode())
	return v.present(err, ui.PageProps{Title: v.t("partner.accounts"), Head: p.Name, Form: f}, partnerAccountsBody(v, f, p, list))
}

func (v *visit) keepPartnerAccount() (err error) {
	f := v.plain()
	var account district.PartnerAccount
	switch id, do := casework.UserID(f.Value("akun")), f.Value("buat"); do {
	case "tautan":
		account, err = v.cfg.District.LinkAccount(v.ctx, v.by, id)
	case "ubah", "tutup":
		change := district.PartnerAccountChange{Role: district.Role(f.Value("role." + string(id))), Disabled: do == "tutup"}
		account, err = v.cfg.District.ChangeAccount(v.ctx, v.by, id, change)
	default:
		account, err = v.cfg.District.AddAccount(v.ctx, v.by, v.partnerCode(), ui.Read[district.NewPartnerAccount](f))
	}
	if err != nil {
		return v.showFaults(f, err, v.showPartnerAccounts)
	}
	if account.Disabled && account.Waiting > 0 {
		return v.done(nil, v.r.URL.Path, v.n("partner.accounts.left", account.Waiting))
	}
	if account.Link == nil {
		return v.done(nil, v.r.URL.Path, v.t("partner.saved"))
	}
	v.fresh = true
	page := ui.PageProps{Title: v.t("link.given"), Head: v.t("link.given.for", "name", account.Name)}
	return v.show(page, partnerLinkBody(v, *account.Link))
}

func (v *visit) agentRoleOptions() []ui.Option {
	options := v.options("agent.role", stringsIn(district.Roles)...)
	for i, o := range options {
		options[i].Hint = v.code("agent.may", o.Value)
	}
	return options
}
