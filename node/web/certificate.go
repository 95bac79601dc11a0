package web

import (
	"cmp"
	"io"

	"serasi/node/casework"
	"serasi/node/trust"
	"serasi/node/web/ui"
)

const certificatePath = "/sertifikat"

// certificateRoutes need no account: nobody should type a password into a page that their browser does not trust.
func (s *Site) certificateRoutes() {
	s.open("GET "+certificatePath, (*visit).certificatePage, "getCertificate")
	s.withoutSession("GET "+certificatePath+"/balai.crt", (*visit).authorityFile, "getCertificate")
	s.setting(certificatePath, (*visit).certificateState)
}

func (v *visit) certificate() trust.StaffCertificate {
	if v.cfg.Certificate == nil {
		return trust.StaffCertificate{Source: trust.PlainHTTP}
	}
	return v.cfg.Certificate()
}

func (v *visit) certificatePage() error {
	s := v.certificate()
	if a := cmp.Or(s.Next, s.Authority); a != nil {
		return v.show(ui.PageProps{Title: v.t("trust.title"), Lead: v.t("trust.lead")}, certificateBody(v, *a, s.Next != nil))
	}
	return v.show(ui.PageProps{Title: v.t("trust.title")}, ui.Empty(v.t("trust.nothing")))
}

// authorityFile has the type by which an iPhone takes it for a profile.
func (v *visit) authorityFile() error {
	s := v.certificate()
	a := cmp.Or(s.Next, s.Authority)
	if a == nil {
		return casework.NotFound.Because("the node has no authority of its own while the setting certificate or insecure-http is set")
	}
	v.w.Header().Set("Content-Type", "application/x-x509-ca-cert")
	_, err := io.WriteString(v.w, a.PEM)
	return err
}

func (v *visit) certificateState() (ui.Setting, error) {
	s := v.certificate()
	if s.Next != nil {
		return ui.Setting{State: v.t("trust.waits"), Kind: ui.Bad}, nil
	}
	return v.switched(s.Authority != nil, "trust.inforce", "trust.unused"), nil
}
