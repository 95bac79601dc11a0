package partnerui

import (
	"io"
	"strconv"

	"serasi/node/domain"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
	"serasi/node/web/parts"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func (v *pageRequest) partnerCode() domain.BalaiCode { return domain.BalaiCode(v.Part("mitra")) }

func (v *pageRequest) addPartnerScan() error {
	f, err := v.Form(), domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: "is missing"})
	if v.Upload != nil {
		_, err = v.Partners.AddScan(v.Ctx, v.By, v.partnerCode(), f.Trim("title"), v.Upload)
	}
	return v.Finish(f, err, v.showPartner, "/mitra/"+v.Part("mitra"), v.T("partner.saved"))
}

func (v *pageRequest) openPartnerScan() error {
	scan, content, err := v.Partners.OpenScan(v.Ctx, v.By, v.partnerCode(), v.Part("scan"))
	if err != nil {
		return err
	}
	defer func() { _ = content.Close() }() // only read
	h := v.Response.Header()
	h.Set("Content-Type", scan.Media)
	h.Set("Content-Length", strconv.FormatInt(scan.Size, 10))
	h.Set("Content-Disposition", `attachment; filename="`+scan.FileName()+`"`)
	_, _ = io.Copy(v.Response, content) // the browser notices a short file by its length
	return nil
}

func (v *pageRequest) dropPartnerScan() error {
	err := v.Partners.DropScan(v.Ctx, v.By, v.partnerCode(), v.Part("scan"))
	return v.Pressed(err, "/mitra/"+v.Part("mitra"), v.T("partner.saved"))
}

// readFreePlaces turns what is no number into one that the use case refuses.
func readFreePlaces(f *ui.Form) partner.FreePlaces {
	return partner.FreePlaces{Total: parts.NumberOrInvalid(f, "total"), Free: parts.NumberOrInvalid(f, "free")}
}

func (v *pageRequest) setPartnerPlaces() error {
	f := v.Form()
	err := v.Partners.SetPlaces(v.Ctx, v.By, v.partnerCode(), readFreePlaces(f))
	return v.Finish(f, err, v.showPartner, "/mitra/"+v.Part("mitra"), v.T("partner.places.saved"))
}

func (v *pageRequest) partnerAccountsPage() error {
	if v.WantsTable() {
		return v.TakeAway(v.Intake.AccountsTable(v.Ctx, v.By, v.partnerCode(), v.Lang))
	}
	return v.showPartnerAccounts(v.Form())
}

func (v *pageRequest) showPartnerAccounts(f *ui.Form) error {
	list, err := v.Intake.Accounts(v.Ctx, v.By, v.partnerCode())
	if err != nil {
		return err
	}
	p, _, err := v.Partners.Partner(v.Ctx, v.By, v.partnerCode())
	return v.Present(err, ui.PageProps{Title: v.T("partner.accounts"), Head: p.Name, Form: f}, partnerAccountsBody(v, f, p, list))
}

func (v *pageRequest) keepPartnerAccount() (err error) {
	f := v.Form()
	var account partnerintake.PartnerAccount
	switch id, do := domain.UserID(f.Value("akun")), f.Value("buat"); do {
	case "tautan":
		account, err = v.Intake.LinkAccount(v.Ctx, v.By, id)
	case "ubah", "tutup":
		change := partnerintake.PartnerAccountChange{Role: partnerintake.Role(f.Value("role." + string(id))), Disabled: do == "tutup"}
		account, err = v.Intake.ChangeAccount(v.Ctx, v.By, id, change)
	default:
		account, err = v.Intake.AddAccount(v.Ctx, v.By, v.partnerCode(), ui.Read[partnerintake.NewPartnerAccount](f))
	}
	if err != nil {
		return v.ShowFaults(f, err, v.showPartnerAccounts)
	}
	if account.Disabled && account.Waiting > 0 {
		return v.Done(v.Request.URL.Path, v.N("partner.accounts.left", account.Waiting))
	}
	if account.Link == nil {
		return v.Done(v.Request.URL.Path, v.T("partner.saved"))
	}
	v.ShownOnce = true
	page := ui.PageProps{Title: v.T("link.given"), Head: v.T("link.given.for", "name", account.Name)}
	return v.Show(page, partnerLinkBody(v, *account.Link))
}

func (v *pageRequest) agentRoleOptions() []ui.Option {
	options := v.Options("agent.role", sliceutil.Strings(partnerintake.Roles)...)
	for i, o := range options {
		options[i].Hint = v.Code("agent.may", o.Value)
	}
	return options
}
