package api

import (
	"context"

	"serasi/node/casework"
	"serasi/node/trust"
)

// Certificates are those of the staff's port.
type Certificates interface {
	State() trust.StaffCertificate
	Prepare(context.Context, casework.Actor) (trust.StaffCertificate, error)
	ChangeOver(context.Context, casework.Actor) (trust.StaffCertificate, error)
}

// CertificateCalls returns the calls about the authority of the balai.
func CertificateCalls(certs Certificates) Calls {
	return func(a *API) {
		r := a.chapter("node")
		r.get("/certificate", "getCertificate", noRight, public).does("What the staff's port shows, and the authority that phones install",
			noInput(func(call) (trust.StaffCertificate, error) { return certs.State(), nil }))
		r.post("/certificate/next", "prepareAuthority", casework.ManageNode).does("Make a new authority for the node's present names; it is not in force yet",
			passActor(certs.Prepare))
		r.post("/certificate/switch", "switchAuthority", casework.ManageNode).does("Put the prepared authority in force",
			passActor(certs.ChangeOver))
	}
}
