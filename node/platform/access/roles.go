package access

import "serasi/node/domain"

// ReadNational is to read those sums.
const ReadNational domain.Action = "read national"

// The actions that only features above this one ask for. The others are in package domain.
const (
	ServeCounter        domain.Action = "serve counter"         // give numbers, call, and settle on the spot
	AnswerRequests      domain.Action = "answer requests"       // of families and partners
	OpenPublicPort      domain.Action = "open public port"      // and close it
	KeepPartnerAccounts domain.Action = "keep partner accounts" // of SLRT, Puskesos, Dinsos and LKS
	RunWorkshop         domain.Action = "run workshop"          // the list of devices that are being made
	RunCourses          domain.Action = "run courses"           // places, periods and participants
	Outreach            domain.Action = "outreach"              // trips, and lists after a disaster
	Assist              domain.Action = "assist"                // the narrow view of a case, and notes of one's own
	ReportOwnWork       domain.Action = "report own work"       // one's own monthly report
	AllowOffline        domain.Action = "allow offline"         // decide whether telephones may keep visits
	ChooseKeepers       domain.Action = "choose keepers"        // the balai that keep a copy of this one
	RunTraining         domain.Action = "run training"          // switch the training mode, and reset it
	Watch               domain.Action = "watch"                 // read how the nodes of all balai are, and be told of it
	WatchHandoffs       domain.Action = "watch handoffs"        // each open handoff between any two balai, and exact counts
	CountHandoffs       domain.Action = "count handoffs"        // their sums; without WatchHandoffs, only in bands
	ReadDirectory       domain.Action = "read directory"        // what each balai offers, and its free places
)
