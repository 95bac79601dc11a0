// Package staffing lists the roles that an account may hold, and says what a login may look like.
package staffing

import (
	"serasi/node/domain"
)

// The other professions of a balai. None of them reads or finds a case. The first six get the
// narrow view of access.Assist for the people in whose team they are.
const (
	Psychologist domain.Role = "psikolog"
	Nurse        domain.Role = "perawat"
	Therapist    domain.Role = "terapis"
	Carer        domain.Role = "pengasuh"
	Instructor   domain.Role = "instruktur"
	Companion    domain.Role = "pendamping" // field staff: pendamping rehsos, TKS, volunteers
	Secretariat  domain.Role = "sekretariat"
)

// Watcher reads how the nodes of all balai are, and nothing else.
const Watcher domain.Role = "pemantau"

// Ministry reads the sums of the whole country, and nothing else.
const Ministry domain.Role = "kementerian"

// Roles are all roles that an account may hold.
var Roles = []domain.Role{
	domain.Worker, domain.Supervisor, domain.Head, domain.FrontDesk,
	domain.AdminIT, domain.Auditor, domain.DPO,
	Psychologist, Nurse, Therapist, Carer, Instructor, Companion, Secretariat, Watcher, Ministry,
}
