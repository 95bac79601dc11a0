package wholetest_test

import (
	"encoding/json"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/api"
	"serasi/node/caseload"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/referral"
	"serasi/node/counter"
	"serasi/node/directory"
	"serasi/node/district"
	"serasi/node/exchange"
	"serasi/node/letter"
	"serasi/node/once"
	"serasi/node/outreach"
	"serasi/node/partner"
	"serasi/node/programme"
	reports "serasi/node/report"
	asking "serasi/node/request"
	"serasi/node/waits"
	"serasi/node/workshop"
)

// programs says for each page and act of the desk, by the name of its handler,
// which calls do the same for a program. What begins with a dash is the reason
// why there is none.
var programs = map[string]string{
	"accountPage": "me listLogins listTokens", "endLogins": "endLogin endLogins", "passwordPage": onlyForm, "password": "setPassword",
	"alertsPage": "getAlerts", "saveAlerts": "setAlerts",
	"proposalsPage": "listProposals listProposalsCSV", "newProposalPage": onlyForm, "proposePeople": "proposePeople",
	"proposalPage": "getProposal", "actOnProposal": "signProposal answerProposal", "ownListsPage": "getOwnLists",
	"proposalAnnexPage": "getProposalAnnex getProposalAnnexCSV", "changeOwnLists": "setOwnLists",
	"factorPage": onlyForm, "startFactor": "startSecondFactor", "confirmFactor": "confirmSecondFactor", "tokenPage": onlyForm, "createToken": "createToken", "revokeToken": "revokeToken",
	"signInPage": onlyForm, "signIn": "signIn", "firstPage": onlyForm, "first": "claimFirst", "linkPage": "behindLink", "openLink": "behindLink", "claimLink": "claimLink", "giveLink": "linkUser", "againPage": onlyForm, "again": "createToken",
	"leave": "endLogin", "closedPage": "- the quick exit hides a page from whoever comes in", "secondsPage": "listSeconds", "answerSecond": "confirmSecond refuseSecond", "lookPage": "getDisplay", "saveLook": "setDisplay",
	"draftPage": "- what is half typed is a matter of a page", "saveDraft": "- what is half typed is a matter of a page", "dropDraft": "- what is half typed is a matter of a page",
	"helpPage": onlyHelp, "wordsPage": onlyHelp, "lawsPage": onlyHelp, "servicesPage": "ownProfile", "todayPage": "getDay listErrands",
	"findPage": "getWorklist listCases", "giveCases": "assignCase", "find": "searchCases", "registeredPage": "getCase", "intakePage": "findDoubles listForms", "intake": "register findDoubles announce registerVisitor attachVisitor",
	"counterPage": "listQueues", "admitVisitor": "giveTicket searchCases", "callNextVisitor": "callNext", "ticketsPage": "listTickets ticketTable",
	"ticketPage": "getTicket", "ticketAct": "callTicket moveTicket endTicket", "counterMonthPage": "getCounterMonth counterMonthTable",
	"admitExpectedVisitor": "listExpectedVisitors giveAppointmentTicket",
	"screenPage":           "listAnnouncements", "nextScreen": "listAnnouncements", "screenSound": "- a sound file",
	"counterDesksPage": "listDesks", "counterDeskPage": "listDesks", "saveCounterDesk": "setDesk", "becomeScreen": "endLogin listAnnouncements",
	"casePage": "getCase timeline readiness", "editCasePage": "getCase", "editCase": "editCase", "assignPage": "listColleagues", "assign": "assignCase",
	"stagePage": "readiness", "moveStage": "moveStage closeCase reopenCase", "datePage": "getCase", "redate": "redateCase", "notePage": onlyForm, "addNote": "addNote", "claimsPage": "getCase", "addClaim": "addClaims",
	"documentsPage": "listDocuments", "openDocument": "getDocument", "addDocument": "addDocument",
	"consentPage": "listConsents", "addConsent": "addConsent", "withdrawPage": onlyForm, "withdraw": "withdrawConsent",
	"sheetsPage": "listSheets", "assessmentPage": "listSheets", "beginSheet": "beginSheet", "sheetPage": "getSheet", "sectionPage": "getSheet", "saveSection": "saveSection", "signSheet": "signSheet",
	"libraryPage": "listForms", "putForm": "putForm previewForm", "downloadForm": "listForms",
	"doublesPage": "listDoubles", "judgeDouble": "judgeDouble",
	"relativesPage": "listRelatives listRelativesCSV", "relate": "relate unrelate searchCases", "tripsPage": "listTrips listTripsCSV", "tripPlanPage": "getTrip",
	"saveTripPlan": "planTrip replanTrip", "tripPage": "getTrip listPeopleMet listPeopleMetCSV", "meetPerson": "meetPerson",
	"tripReportPage": onlyForm, "closeTrip": "closeTrip", "personMetPage": "listPeopleMet", "takePersonOn": "helpPersonMet registerPersonMet",
	"planPage": "getPlan", "savePlan": "editPlan", "approvePlan": "approvePlan", "goalPage": "getPlan", "saveGoal": "addGoal editGoal", "dropGoal": "dropGoal", "resultPage": "getPlan", "saveResult": "endGoal",
	"recordsPage": "listConferences listServices listProvisions listCaseIncidents listCivilPapers listHouseholdMembers listProgrammes listVisits", "recordPage": onlyForm, "saveRecord": "addConference editConference addService editService addProvision editProvision addCaseIncident editCaseIncident addCivilPaper addHouseholdMember editCivilPaper editHouseholdMember addProgramme editProgramme addVisit editVisit",
	"workshopPage": "listDevices listDevicesCSV", "promisesPage": "getPromises", "savePromises": "setPromises",
	"askDevicePage": onlyForm, "askDevice": "askDevice", "devicePage": "getDevice", "changeDevice": "changeDevice orderDevice",
	"coursesPage": "listCourses listCoursesCSV", "coursePage": "getCourse listParticipantsCSV", "courseFormPage": onlyForm,
	"saveCourse": "addCourse changeCourse", "setParticipant": "setParticipant", "institutionsPage": "directory",
	"sitesPage": "ownProfile listSitesCSV", "siteCheckPage": onlyForm, "saveSiteCheck": "checkSite", "dropSiteCheck": "dropSiteCheck",
	"stayPage": "getStays", "stayForm": "getStays", "saveStay": "admit moveBed goAway comeBack leave", "boardPage": "listHouses", "housePage": "listHouses", "saveHouse": "addHouse editHouse",
	"calendarPage": "getCalendar", "saveCalendar": "setCalendar", "tasksPage": "listTasks", "caseTasks": "getTasks", "addTask": "addTask", "finishTask": "finishTask",
	"endPage": "getEnding", "settlePage": onlyForm, "settle": "settleCase", "endCase": "dischargeCase",
	"handoffsPage": "listHandoffs", "handoffsBulk": "assignHandoffs readHandoff", "handoffsPrint": "getHandoff", "handoffPage": "getHandoff custody listCarers", "groupPage": "listHandoffs",
	"driverPage": "getHandoff getCase directory",
	"handoffAct": "actOnHandoff layAside", "stepPage": "getHandoff listCarers", "step": "actOnHandoff addHandoffNote sendOn prepare",
	"referPage": "advice directory", "refer": onlyForm, "askAroundPage": "listInquiries advice", "askAround": "askAround", "heardPage": "listHeard", "heardOnePage": "listHeard", "answerHeard": "answerInquiry", "referReviewPage": onlyForm, "referReview": "offerTransfer offerReferral prepare",
	"collectivePage": "listCases directory", "collective": "offerGroup prepare", "preparedPage": "getPrepared", "preparedAct": "changePrepared signPrepared returnPrepared dropPrepared",
	"queuePage": "outbox", "queueDecide": "decide", "queueNow": "tryOutbox", "directoryPage": "directory", "profilePage": "ownProfile", "saveProfile": "setOwnProfile",
	"partnersPage": "listPartners listPartnersCSV", "newPartnerPage": onlyForm, "addPartner": "addPartner", "partnerPage": "getPartner", "changePartner": "changePartner",
	"outsidesPage": "listOutside", "outsidePage": "getOutside", "newOutsidePage": onlyForm, "referOutside": "referOutside prepare", "outsideAct": "answerOutside closeOutside recallOutside",
	"partnerScansPage": "getPartner", "addPartnerScan": "addPartnerScan", "openPartnerScan": "getPartnerScan",
	"dropPartnerScan": "dropPartnerScan", "partnerPlacesPage": "getPartner", "setPartnerPlaces": "setPartnerPlaces",
	"partnerAccountsPage": "listPartnerAccounts listPartnerAccountsCSV", "keepPartnerAccount": "addPartnerAccount changePartnerAccount linkPartnerAccount",
	"inboundListPage": "listInbound listInboundCSV", "paperInboundPage": onlyForm, "enterInbound": "enterInbound",
	"inboundPage": "getInbound", "actOnInbound": "decideInbound consentInbound writeInbound settleInbound",
	"replyPage": "lookUpReply", "reply": "lookUpReply reply",
	"lettersPage": "listLetters", "caseLettersPage": "listLetters", "newLetterPage": onlyForm, "beginLetter": "beginLetter", "letterPage": "getLetter", "editLetterPage": "getLetter", "editLetter": "editLetter actOnLetter",
	"actOnLetter": "actOnLetter", "correctLetter": "correctLetter", "scanLetter": "attachScan", "letterFile": "letterFile", "letterText": "letterText", "letterBraille": "letterBraille",
	"letterRegisterPage": "letterRegister", "letterRegisterCSV": "letterRegisterCSV", "letterSettingsPage": "letterSettings", "changeLetterSettings": "setUpLetters",
	"verifyPage": onlyForm, "verify": "verifyLetter", "verifyCode": "verifyLetter",
	"usersPage": "listUsers", "newUserPage": onlyForm, "newUser": "createUser", "userPage": "listUsers listLogins listTokens", "changeUser": "changeUser",
	"dropFactor": "dropSecondFactor", "endUserLogins": "endLogins", "revokeUserToken": "revokeToken", "policyPage": "getFactorPolicy", "policy": "setFactorPolicy",
	"loosenPage": "getCase", "loosen": "editCase", "teamPage": "listTeam", "addMember": "addMember", "dropMember": "dropMember", "grantsPage": "listGrants", "grant": "createGrant", "endGrant": "endGrant",
	"assistedPage": "listAssisted listAssistedCSV", "briefPage": "getBrief", "addOwnNote": "addOwnNote", "finishOwnTask": "finishOwnTask",
	"dispatchPage": "listDispatches listDispatchesCSV", "noteDispatch": "noteDispatch", "fieldVisitPage": "listAssisted getOfflineRule listOverdueVisits", "passVisit": "passVisit", "addFieldVisit": "addOwnNote",
	"offlinePage": onlyForm, "offlineWorker": "- a script", "receiveSealedVisit": "sendSealedVisit", "allowOffline": "setOfflineRule",
	"trainingPage": "getTraining", "switchTraining": "switchTraining resetTraining", "chooseTrainingRole": "- people practise on the pages",
	"dutyPage": "getDuty", "setDuty": "setDuty", "workerPage": "listErrands listColleagues", "giveWorker": "giveWorker", "classesPage": "listErrands", "classify": "editCase",
	"glassPage": onlyForm, "breakGlass": "breakGlass", "noticesPage": "listNotices", "dropNotice": "dropNotice", "looksPage": "listLooks audit", "looksPaper": "listLooks", "archivePage": onlyForm, "archive": "archiveCase", "registerPage": onlyForm, "feedRegister": "feedRegister",
	"privacyPage": "listRequests listErasures listIncidents listEmergencies", "casePrivacyPage": "getRestriction listRequests", "glassReviewPage": "listEmergencies", "glassReview": "reviewEmergency",
	"askRequest": "askRequest", "requestPage": "listRequests", "answerRequest": "answerRequest", "restrict": "restrictCase", "lift": "liftRestriction",
	"askErasure": "askErasure", "hold": "holdCase endHold getHold", "erasurePage": "listErasures", "decideErasure": "confirmErasure dropErasure",
	"newIncidentPage": onlyForm, "newIncident": "noteIncident", "incidentPage": "listIncidents listAffected", "changeIncident": "changeIncident", "affectedList": "listAffected",
	"statePage": "health nodeStatus", "contactPage": "health", "consensusPage": "health", "membersPage": "listMembers", "verdictPage": "prepareMotion", "verdictFile": "prepareMotion", "judge": "signMotion", "invite": "invite", "trailPage": "audit health", "verifyTrail": "verifyAudit",
	"timePage": "ledgerTime", "confirmTime": "confirmTime", "setBackFile": "prepareMotion", "setBack": "signMotion",
	"backupsPage": "backups", "backUp": "backUp", "greenPage": "footprint",
	"reportsPage": "listReports", "reportPage": "getReport", "breakdownPage": "getReport", "behindPage": "listBehindFigure", "takePeople": "exportBehindFigure", "entriesPage": "getReportEntries", "saveEntries": "editReportEntries",
	"staffPage": "listStaff", "newStaffPage": onlyForm, "addStaff": "addStaff", "oneOfStaffPage": "getStaff", "changeStaff": "changeStaff",
	"leavePublic":    "- the quick exit hides a page from whoever comes in",
	"complaintsPage": "listComplaints", "newComplaintPage": onlyForm, "complain": "complain", "complaintPage": "getComplaint", "answerComplaint": "answerComplaint",
	"askFromHomePage": onlyForm, "askFromHome": "takeDownPublicRequest", "followPage": "getPublicRequest", "follow": "- the holder of a code has the public port only, where REST does not answer",
	"publicRequestsPage": "listPublicRequests listPublicRequestsCSV", "closeAsSpam": "closePublicRequest", "takeDownPage": onlyForm, "takeDown": "takeDownPublicRequest",
	"publicRequestPage": "getPublicRequest", "actOnPublicRequest": "replyToPublicRequest passPublicRequest closePublicRequest openCaseFromRequest agreeToNews",
	"publicPortPage": "getPublicPort getBookingHours", "savePublicPort": "switchPublicPort setBookingHours", "caseCodePage": onlyForm, "giveCaseCode": "giveCaseCode",
	"signPage": "getReport", "sign": "signReport", "downloadReport": "downloadReport", "companionPage": "getCompanionReport", "tellObstacles": "tellCompanionReport",
	"importTemplate": "getImportTemplate", "importCorrections": "getImportCorrections",
	"importsPage": "listImports", "importPage": "getImport", "importRowsPage": "listImportRows", "mappingPage": "getImport", "mapImport": "mapImport", "uploadTable": "uploadTable",
	"runImport": "runImport", "undoImport": "undoImport", "discardImport": "discardImport",
}

const (
	onlyForm = "- an empty form, or a look at one before it is sent"
	onlyHelp = "- help for readers"
)

var handler = regexp.MustCompile(`s\.(?:page|open|withoutSession|upload)\(.+?, (?:\(\*visit\)\.(\w+)|func\(v \*visit\) error \{ return v\.(\w+)\()`)

// What a page shows or does, a program can ask for. A new page without a row
// here, and a row without its page or its call, is noticed.
func TestProgramsCanWhatPagesCan(t *testing.T) {
	calls := operations(t)
	pages := map[string]bool{}
	for _, name := range handlers(t) {
		pages[name] = true
		if programs[name] == "" {
			t.Errorf("no call is named for the page %s, and no reason why there is none", name)
		}
	}
	for page, names := range programs {
		if !pages[page] {
			t.Errorf("there is no page %s", page)
		}
		if strings.HasPrefix(names, "- ") {
			continue
		}
		for _, name := range strings.Fields(names) {
			if !slices.Contains(calls, name) {
				t.Errorf("page %s: there is no call %s", page, name)
			}
		}
	}
	if len(pages) < 150 || len(calls) < 150 {
		t.Errorf("found %d pages and %d calls only", len(pages), len(calls))
	}
}

// handlers are the names of what serves the routes of the desk.
func handlers(t *testing.T) (names []string) {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("..", "web", "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	for _, file := range files {
		src, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if strings.HasSuffix(file, "_test.go") || strings.HasSuffix(file, "doc.go") {
			continue
		}
		found := handler.FindAllStringSubmatch(string(src), -1)
		for _, m := range found {
			names = append(names, m[1]+m[2])
		}
		if routes := strings.Count(string(src), "s.withoutSession(") +
			strings.Count(string(src), "s.page(") + strings.Count(string(src), "s.open(") + strings.Count(string(src), "s.upload("); routes != len(found) {
			t.Errorf("%s: %d of %d routes are understood", file, len(found), routes)
		}
	}
	return names
}

// operations are the calls of the document.
func operations(t *testing.T) []string { return slices.Sorted(maps.Keys(callRights(t))) }

// callRights returns the rights that each call of the OpenAPI document asks for. The document needs no use case.
func callRights(t *testing.T) map[string][]string {
	t.Helper()
	a, err := api.New(api.Config{
		Cases:     &caseload.Cases{},
		Forms:     &caseload.Forms{},
		Counter:   &counter.Service{},
		Care:      &caseload.Care{},
		Outreach:  &outreach.Service{},
		Directory: &directory.Directory{},
		Workshop:  &workshop.Service{},
		Partners:  &partner.Register{},
		District:  &district.Register{},
		Letters:   &letter.Service{},
		Reports:   &reports.Service{},
		Requests:  &asking.Service{},
		Imports:   &exchange.Service{},
		Proposals: &programme.Service{},
		People:    &access.Privacy{},
		Logins:    &access.Sessions{},
		Privacy:   &access.Privacy{},
		Waits:     &waits.Index{},
		Handoffs:  struct{ referral.Service }{},
		Access:    struct{ api.Access }{},
		Ledger:    struct{ api.Ledger }{},
		Members:   struct{ api.Members }{},
		Own:       struct{ api.Own }{},
		Node:      struct{ api.Node }{},
		Trail:     struct{ api.Trail }{},
		Replays:   once.New(&caseworktest.Store{}, time.Now, nil),
		Metrics:   http.NotFoundHandler(),
		Version:   "1.0",
	})
	if err != nil {
		t.Fatal(err)
	}
	r := httptest.NewRecorder()
	a.Handler().ServeHTTP(r, httptest.NewRequest(http.MethodGet, "/api/v1/openapi.json", nil))
	var d struct {
		Paths map[string]map[string]struct {
			OperationID string
			Rights      []string `json:"x-right"`
		}
	}
	if err := json.Unmarshal(r.Body.Bytes(), &d); err != nil {
		t.Fatal(err)
	}
	calls := map[string][]string{}
	for _, ops := range d.Paths {
		for _, op := range ops {
			calls[op.OperationID] = op.Rights
		}
	}
	return calls
}
