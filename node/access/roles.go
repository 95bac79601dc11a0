package access

import "serasi/node/casework"

// The other professions of a balai. None of them reads or finds a case. The first six get the
// narrow view of Assist for the people in whose team they are.
const (
	Psychologist casework.Role = "psikolog"
	Nurse        casework.Role = "perawat"
	Therapist    casework.Role = "terapis"
	Carer        casework.Role = "pengasuh"
	Instructor   casework.Role = "instruktur"
	Companion    casework.Role = "pendamping" // field staff: pendamping rehsos, TKS, volunteers
	Secretariat  casework.Role = "sekretariat"
)

// Watcher reads how the nodes of all balai are, and nothing else.
const Watcher casework.Role = "pemantau"

// Ministry reads the sums of the whole country, and nothing else.
const Ministry casework.Role = "kementerian"

// ReadNational is to read those sums.
const ReadNational casework.Action = "read national"

// Roles are all roles that an account may hold.
var Roles = []casework.Role{
	casework.Worker, casework.Supervisor, casework.Head, casework.FrontDesk,
	casework.AdminIT, casework.Auditor, casework.DPO,
	Psychologist, Nurse, Therapist, Carer, Instructor, Companion, Secretariat, Watcher, Ministry,
}

// The actions that only rooms above this one ask for. The others are in package casework.
const (
	ServeCounter        casework.Action = "serve counter"         // give numbers, call, and settle on the spot
	AnswerRequests      casework.Action = "answer requests"       // of families and partners
	OpenPublicPort      casework.Action = "open public port"      // and close it
	KeepPartnerAccounts casework.Action = "keep partner accounts" // of SLRT, Puskesos, Dinsos and LKS
	RunWorkshop         casework.Action = "run workshop"          // the list of devices that are being made
	RunCourses          casework.Action = "run courses"           // places, periods and participants
	Outreach            casework.Action = "outreach"              // trips, and lists after a disaster
	Assist              casework.Action = "assist"                // the narrow view of a case, and notes of one's own
	ReportOwnWork       casework.Action = "report own work"       // one's own monthly report
	AllowOffline        casework.Action = "allow offline"         // decide whether telephones may keep visits
	ChooseKeepers       casework.Action = "choose keepers"        // the balai that keep a copy of this one
	RunTraining         casework.Action = "run training"          // switch the training mode, and reset it
	Watch               casework.Action = "watch"                 // read how the nodes of all balai are, and be told of it
)
