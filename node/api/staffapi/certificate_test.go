package staffapi_test

import (
	"context"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/platform/certs"
)

// certificates stand for those of a port, which the tests of whole nodes try.
type certificates struct{ state certs.StaffCertificate }

func (w *world) newCertificates() *certificates {
	return &certificates{certs.StaffCertificate{Source: certs.SelfSigned}}
}

func (c *certificates) State() certs.StaffCertificate { return c.state }

func (c *certificates) Prepare(context.Context, domain.Actor) (certs.StaffCertificate, error) {
	c.state.Next = &certs.BalaiAuthority{Name: "SERASI SRK", Hosts: []string{"localhost"}}
	return c.state, nil
}

func (c *certificates) ChangeOver(context.Context, domain.Actor) (certs.StaffCertificate, error) {
	c.state = certs.StaffCertificate{Source: certs.FromAuthority, Authority: c.state.Next}
	return c.state, nil
}

var _ = addFeature("certificate", func(w *world) staffapi.Calls { return staffapi.CertificateCalls(w.newCertificates()) },
	everyCertificateCall)

func everyCertificateCall(w *world, do doer) {
	do(w, "sari", "POST", base+"/certificate/next", "", 200)
	do(w, "sari", "POST", base+"/certificate/switch", "", 200)
	var s certs.StaffCertificate
	if do(w, "", "GET", base+"/certificate", "", 200).into(&s); s.Authority == nil || s.Next != nil {
		w.t.Errorf("after the change-over: %+v", s)
	}
}
