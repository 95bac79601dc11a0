package staffapi

import (
	"context"

	"serasi/node/domain"
	"serasi/node/platform/certs"
)

// Certificates are those of the staff's port.
type Certificates interface {
	State() certs.StaffCertificate
	Prepare(context.Context, domain.Actor) (certs.StaffCertificate, error)
	ChangeOver(context.Context, domain.Actor) (certs.StaffCertificate, error)
}

// CertificateCalls returns the calls about the authority of the balai.
func CertificateCalls(service Certificates) Calls {
	return func(a *API) {
		r := a.chapter("node")
		r.get("/certificate", "getCertificate", noRight, public).does("What the staff's port shows, and the authority that phones install",
			noInput(func(call) (certs.StaffCertificate, error) { return service.State(), nil }))
		r.post("/certificate/next", "prepareAuthority", domain.ManageNode).does("Make a new authority for the node's present names; it is not in force yet",
			passActor(service.Prepare))
		r.post("/certificate/switch", "switchAuthority", domain.ManageNode).does("Put the prepared authority in force",
			passActor(service.ChangeOver))
	}
}
