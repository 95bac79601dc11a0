package clusterui

import (
	"cmp"
	"io"

	"serasi/node/domain"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

// certificateRoutes need no account: nobody should type a password into a page that their browser does not trust.
func certificateRoutes(r router) {
	r.Open("GET "+paths.Certificate, (*pageRequest).certificatePage, "getCertificate")
	r.WithoutSession("GET "+paths.Certificate+"/balai.crt", (*pageRequest).authorityFile, "getCertificate")
	r.Setting(paths.Certificate, (*pageRequest).certificateState)
}

func (v *pageRequest) certificatePage() error {
	s := v.Certificate()
	if a := cmp.Or(s.Next, s.Authority); a != nil {
		return v.Show(ui.PageProps{Title: v.T("trust.title"), Lead: v.T("trust.lead")}, certificateBody(v, *a, s.Next != nil))
	}
	return v.Show(ui.PageProps{Title: v.T("trust.title")}, ui.Empty(v.T("trust.nothing")))
}

// authorityFile has the type by which an iPhone takes it for a profile.
func (v *pageRequest) authorityFile() error {
	s := v.Certificate()
	a := cmp.Or(s.Next, s.Authority)
	if a == nil {
		return domain.NotFound.Because("the node has no authority of its own while the setting certificate or insecure-http is set")
	}
	v.Response.Header().Set("Content-Type", "application/x-x509-ca-cert")
	_, err := io.WriteString(v.Response, a.PEM)
	return err
}

func (v *pageRequest) certificateState() (ui.Setting, error) {
	s := v.Certificate()
	if s.Next != nil {
		return ui.Setting{State: v.T("trust.waits"), Kind: ui.Bad}, nil
	}
	return v.SwitchedSetting(s.Authority != nil, "trust.inforce", "trust.unused"), nil
}
