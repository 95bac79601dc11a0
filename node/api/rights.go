package api

import (
	"slices"
	"strings"

	"serasi/node/access"
	"serasi/node/casework"
)

// rights says which actions of the permission table each call asks for; the
// document names them as x-right. A call with several asks for one of them, depending
// on the request or on the state of the case.
var rights = map[casework.Action]string{
	casework.Register: "openCase register announce complain",
	casework.Find: `listProposals listProposalsCSV getProposal listCases searchCases findDoubles listTasks listHouses listLetters letterRegister letterRegisterCSV letterSettings
		listPartners listPartnersCSV getPartner getPartnerScan listOutside getWorklist`,
	casework.ReadCase: `getCase custody readiness timeline listNotes listDocuments getDocument listConsents listDoubles listTeam listSheets getSheet
		getPlan getStays getTasks getEnding listConferences listServices listProvisions listCaseIncidents listCivilPapers listHouseholdMembers listHouseholdMembersCSV listRelatives listRelativesCSV listProgrammes listVisits
		getHandoff readHandoff getLetter letterFile letterText letterBraille getOutside listInquiries getRestriction`,
	casework.FollowUp: "getCase custody listConsents getHandoff readHandoff getLetter letterFile letterText letterBraille getOutside getRestriction",
	casework.WriteCase: `editCase addClaims addConsent withdrawConsent moveStage closeCase reopenCase redateCase judgeDouble editPlan addGoal editGoal dropGoal
		endGoal dischargeCase settleCase addConference editConference relate unrelate`,
	casework.AddToCase: `answerProposal addNote addDocument beginSheet saveSection signSheet addTask finishTask admit moveBed goAway comeBack leave addService editService
		addProvision editProvision addCaseIncident editCaseIncident addCivilPaper editCivilPaper
		addHouseholdMember editHouseholdMember addProgramme editProgramme addVisit editVisit`,
	casework.Assign: "assignCase addMember dropMember approvePlan actOnLetter editCase",
	casework.PrepareOffer: `proposePeople answerProposal getProposalAnnex advice askAround prepare getPrepared changePrepared returnPrepared dropPrepared layAside beginLetter editLetter actOnLetter
		addHandoffNote correctLetter attachScan answerOutside closeOutside recallOutside`,
	casework.Offer: "signProposal offerTransfer offerReferral offerGroup sendOn signPrepared actOnHandoff addHandoffNote referOutside decide actOnLetter setUpLetters addConsent",
	casework.PrepareAnswer: `listHandoffs assignHandoffs listCarers listPrepared prepare getPrepared changePrepared returnPrepared dropPrepared getHandoff readHandoff
		addHandoffNote listHeard answerInquiry beginLetter editLetter actOnLetter getLetter letterFile letterText letterBraille`,
	casework.Answer:     "actOnHandoff addHandoffNote signPrepared decide actOnLetter",
	casework.Arrive:     "actOnHandoff signPrepared decide",
	casework.Export:     "getProposalAnnexCSV archiveCase exportBehindFigure feedRegister",
	casework.BreakGlass: "breakGlass",
	casework.ReadAudit:  "audit verifyAudit listLooks",
	casework.ManageUsers: `listUsers createUser changeUser setPassword linkUser dropSecondFactor getFactorPolicy setFactorPolicy listLogins endLogin endLogins
		listTokens revokeToken`,
	casework.ManageNode: `log footprint backups backUp backup estate motion prepareMotion signMotion approveMember suspendMember revokeMember invite
		membership relocate rotateKey ledgerTime confirmTime metrics`,
	casework.LeaveGroup:   "leaveFederation prepareMotion signMotion",
	casework.ReadStatus:   `getOwnLists listAnnouncements nodeStatus health federation ledgerHead ledgerEvents listMembers outbox tryOutbox directory ownProfile listSitesCSV getPromises getCalendar listForms listColleagues getDuty getOfflineRule getTraining getPublicPort getBookingHours`,
	casework.Confirm:      "listSeconds confirmSecond refuseSecond",
	casework.Erase:        "askErasure confirmErasure dropErasure",
	casework.GrantSecrecy: "createGrant endGrant editCase",
	casework.Entrust:      "giveWorker",
	casework.SetDuty:      "setDuty",
	casework.Oversee:      "listGrants listEmergencies listRequests listErasures listIncidents",
	casework.Review:       "reviewEmergency",
	casework.KeepPrivacy: `askRequest answerRequest getRestriction restrictCase liftRestriction getHold holdCase endHold noteIncident changeIncident
		listAffected archiveCase`,
	casework.ReadReport: `listReports getReport getReportEntries getCompanionReport listBehindFigure exportBehindFigure downloadReport listStaff getStaff
		listComplaints getComplaint getCounterMonth counterMonthTable`,
	casework.WriteReport:   "editReportEntries addStaff changeStaff answerComplaint",
	casework.SignReport:    "signReport",
	casework.FeedRegister:  "feedRegister",
	casework.PrepareImport: "listImports getImport listImportRows uploadTable mapImport discardImport getImportTemplate getImportCorrections",
	casework.Import:        "runImport undoImport",
	casework.SetUp:         "setOwnLists listDesks setDesk previewForm putForm setCalendar setBookingHours addHouse editHouse listPartners listPartnersCSV getPartner addPartner changePartner setPartnerPlaces addPartnerScan getPartnerScan dropPartnerScan setOwnProfile setPromises checkSite dropSiteCheck setUpLetters actOnLetter",

	access.ServeCounter: `listDesks listQueues callNext getCounterMonth counterMonthTable giveTicket listTickets ticketTable getTicket
		callTicket moveTicket endTicket registerVisitor attachVisitor listExpectedVisitors giveAppointmentTicket`,

	access.AnswerRequests: `
		listInbound listInboundCSV enterInbound getInbound decideInbound consentInbound writeInbound settleInbound
		listPublicRequests listPublicRequestsCSV takeDownPublicRequest getPublicRequest replyToPublicRequest
		passPublicRequest closePublicRequest openCaseFromRequest agreeToNews giveCaseCode`,

	access.OpenPublicPort: "switchPublicPort",

	access.KeepPartnerAccounts: "listPartnerAccounts listPartnerAccountsCSV addPartnerAccount changePartnerAccount linkPartnerAccount",

	access.RunWorkshop: "listDevices listDevicesCSV getDevice changeDevice askDevice orderDevice",

	access.RunCourses: "listCourses listCoursesCSV addCourse getCourse changeCourse listParticipantsCSV setParticipant",

	access.Outreach: `listTrips listTripsCSV planTrip getTrip replanTrip closeTrip listPeopleMet listPeopleMetCSV meetPerson
		helpPersonMet registerPersonMet`,

	access.Assist:        "listAssisted listAssistedCSV getBrief addOwnNote finishOwnTask sendSealedVisit",
	access.ReportOwnWork: "getCompanionReport tellCompanionReport",
	access.AllowOffline:  "setOfflineRule listOverdueVisits passVisit",
	access.RunTraining:   "switchTraining resetTraining",
	casework.KeepLetters: "listDispatches listDispatchesCSV noteDispatch",
}

// needNoRight lists the calls that are public or only about the caller's own account.
const needNoRight = `healthz readyz openapi signIn claimFirst firstLink behindLink claimLink createToken verifyLetter lookUpReply reply
	me getDisplay setDisplay startSecondFactor confirmSecondFactor listTokens revokeToken setPassword listLogins endLogin endLogins
	listNotices dropNotice listErrands getAlerts setAlerts getDay`

// rightsOf returns the sorted rights of a call, or nil if no row names it.
func rightsOf(name string) (out []string) {
	has := func(row string) bool {
		return strings.Contains(row, name) && slices.Contains(strings.Fields(row), name)
	}
	for act, row := range rights {
		if has(row) {
			out = append(out, string(act))
		}
	}
	if has(needNoRight) {
		out = append(out, "")
	}
	slices.Sort(out)
	return out
}
