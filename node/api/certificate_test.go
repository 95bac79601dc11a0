package api_test

import (
	"context"

	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/trust"
)

// certificates stand for those of a port, which the tests of whole nodes try.
type certificates struct{ state trust.StaffCertificate }

func (w *world) newCertificates() *certificates {
	return &certificates{trust.StaffCertificate{Source: trust.SelfSigned}}
}

func (c *certificates) State() trust.StaffCertificate { return c.state }

func (c *certificates) Prepare(context.Context, casework.Actor) (trust.StaffCertificate, error) {
	c.state.Next = &trust.BalaiAuthority{Name: "SERASI SRK", Hosts: []string{"localhost"}}
	return c.state, nil
}

func (c *certificates) ChangeOver(context.Context, casework.Actor) (trust.StaffCertificate, error) {
	c.state = trust.StaffCertificate{Source: trust.FromAuthority, Authority: c.state.Next}
	return c.state, nil
}

var _ = addRoom("certificate", func(w *world) api.Calls { return api.CertificateCalls(w.newCertificates()) }, everyCertificateCall)

func everyCertificateCall(w *world, do doer) {
	do(w, "sari", "POST", base+"/certificate/next", "", 200)
	do(w, "sari", "POST", base+"/certificate/switch", "", 200)
	var s trust.StaffCertificate
	if do(w, "", "GET", base+"/certificate", "", 200).into(&s); s.Authority == nil || s.Next != nil {
		w.t.Errorf("after the change-over: %+v", s)
	}
}
