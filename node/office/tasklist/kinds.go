package tasklist

import (
	"maps"
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/familytracing"
	"serasi/node/cases/letter"
	"serasi/node/domain/care"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
	"serasi/node/referrals/partnerintake"
)

// Harm says what is at stake if a task is left undone. Lower values stand higher in a list.
type Harm int

// The ranks of harm. The first two never stand among the tasks that can wait.
const (
	HarmSafety  Harm = iota - 2 // somebody may be hurt, or stay lost
	HarmRights                  // a legal duty or a person's right over their data
	HarmCare                    // somebody waits for help or for an answer
	HarmRoutine                 // administration
	HarmNone                    // only information
)

// A Kind describes all tasks with one value of TaskItem.Kind.
type Kind struct {
	Harm Harm

	// Acknowledged tasks are done outside the program, by a phone call or by reading. Each user ends
	// theirs with Index.Acknowledge. All other tasks end with a form: see formOf.
	Acknowledged bool
	// ReturnsAfter is when an acknowledged task is shown again if its cause remains. Zero: after keptAcknowledged.
	ReturnsAfter time.Duration

	// LeadsOn is set if the user needs the page that follows the form, and so does not return to the list.
	LeadsOn bool
}

var (
	toRead    = Kind{Harm: HarmNone, Acknowledged: true}
	toActOn   = Kind{Harm: HarmCare, Acknowledged: true}
	toOversee = Kind{Harm: HarmRights, Acknowledged: true}
	toWarn    = Kind{Harm: HarmSafety, Acknowledged: true}
	toChase   = Kind{Harm: HarmRights, Acknowledged: true, ReturnsAfter: within}
	toCallNow = Kind{Harm: HarmSafety, Acknowledged: true, ReturnsAfter: atOnce}

	toConsider = Kind{Harm: HarmRoutine, Acknowledged: true, ReturnsAfter: never}
	toAskDaily = Kind{Harm: HarmSafety, Acknowledged: true, ReturnsAfter: within}
)

// kinds is the registry of tasks. The test in node/tests/tasks fails unless each has a scenario.
var kinds = map[string]Kind{
	// Danger and health.
	ToApproveClosure: {Harm: HarmSafety},
	ClosedAtRisk:     {Harm: HarmSafety},
	ToProtect:        {Harm: HarmSafety},
	InDanger:         {Harm: HarmSafety},
	ToReassess:       {Harm: HarmSafety},
	IncidentOpen:     {Harm: HarmSafety},
	ToCheckMedicines: {Harm: HarmSafety},
	ToCheckDoseTimes: {Harm: HarmSafety},
	MedicinesHeld:    {Harm: HarmSafety},
	ToGiveDose:       {Harm: HarmCare},
	MedicinesUnseen:  {Harm: HarmCare, Acknowledged: true, ReturnsAfter: week},
	MissedContact:    {Harm: HarmSafety, Acknowledged: true, ReturnsAfter: within},
	DangerComes:      toWarn,
	DangerUnheard:    toWarn,
	DangerUnattended: toCallNow,
	RecordUnheard:    toWarn,
	NoDeparture:      toWarn,

	// Transfers that take too long.
	ArrivalLate:      toAskDaily,
	HandoverLate:     toAskDaily,
	LapsedHere:       toAskDaily,
	ChartClosedThere: toAskDaily,
	CancelledHere:    toAskDaily,
	ToLocate:         toAskDaily,
	ReturnOverruled:  toWarn,
	ToBringBack:      {Harm: HarmSafety},
	ToOfferAgain:     {Harm: HarmSafety},
	ToConfirmReturn:  {Harm: HarmSafety},

	// What another balai has removed.
	removedKind(caseload.RemovedMedicine): toWarn,
	removedKind(caseload.RemovedAllergy):  toWarn,
	removedKind(caseload.RemovedDanger):   toWarn,
	removedKind(caseload.RemovedBan):      toWarn,
	removedKind(caseload.RemovedCare):     toWarn,
	removedKind(caseload.RemovedEntry):    toWarn,

	// Work in a case.
	WorkSentBack:      {Harm: HarmCare},
	NoWorker:          {Harm: HarmCare},
	WorkerLeft:        {Harm: HarmCare},
	NoBed:             {Harm: HarmCare},
	ToApprove:         {Harm: HarmCare},
	LeftOver:          {Harm: HarmCare},
	ToCloseAfterDeath: {Harm: HarmCare},
	AskForFamily:      {Harm: HarmCare},
	AskForPartner:     {Harm: HarmCare},
	ToFillSection:     {Harm: HarmCare},
	SectionSigned:     {Harm: HarmCare},
	SectionGivenBack:  {Harm: HarmCare},
	SectionStuck:      {Harm: HarmCare},
	FieldDangerWaits:  {Harm: HarmSafety},
	FieldEntryWaits:   {Harm: HarmCare},
	VisitUnfiled:      {Harm: HarmCare},
	HalfTyped:         {Harm: HarmCare},
	Resting:           {Harm: HarmCare},
	IsDue:             {Harm: HarmCare},

	dueKind(care.DueStage):     {Harm: HarmCare},
	dueKind(care.DueConsent):   {Harm: HarmCare},
	dueKind(care.DueReview):    {Harm: HarmCare},
	dueKind(care.DueGoal):      {Harm: HarmCare},
	dueKind(care.DueFeedback):  {Harm: HarmCare},
	dueKind(care.DueDouble):    {Harm: HarmCare},
	dueKind(care.DueAftercare): {Harm: HarmCare},

	dueKind(care.DueAssessment): {Harm: HarmCare},
	dueKind(care.DuePlan):       {Harm: HarmCare},

	// Handoffs.
	ToAgreeToCancel: {Harm: HarmCare},

	ToAnswer:       {Harm: HarmCare},
	Answered:       {Harm: HarmCare},
	Travels:        {Harm: HarmCare},
	Serves:         {Harm: HarmCare},
	ToArrange:      {Harm: HarmCare},
	JourneyOut:     {Harm: HarmCare},
	JourneyIn:      {Harm: HarmCare},
	ToHandOver:     {Harm: HarmCare},
	ToReconcile:    {Harm: HarmCare},
	ToSign:         {Harm: HarmCare},
	Unsendable:     {Harm: HarmCare},
	SentBack:       {Harm: HarmCare},
	Unfinished:     {Harm: HarmCare},
	ToTellOfDeath:  {Harm: HarmCare},
	ToAnswerAround: {Harm: HarmCare},
	AnsweredAround: {Harm: HarmCare, LeadsOn: true},
	BedAhead:       toActOn,
	NoteUnheard:    toActOn,
	ToTelephone:    toCallNow,
	Troubled:       {Harm: HarmCare, Acknowledged: true, ReturnsAfter: within},

	Ended + "cancelled":  {Harm: HarmCare},
	Ended + "declined":   {Harm: HarmCare},
	Ended + "expired":    {Harm: HarmCare},
	Ended + "redirected": {Harm: HarmCare},
	Ended + "rejected":   {Harm: HarmCare},
	Ended + "withdrawn":  {Harm: HarmCare},
	Ended + "lapsed":     {Harm: HarmSafety},

	// Letters, partners and programmes.
	LetterWaits + string(letter.Draft):        {Harm: HarmCare},
	LetterWaits + string(letter.Checking):     {Harm: HarmCare},
	LetterWaits + string(letter.Initials):     {Harm: HarmCare},
	LetterWaits + string(letter.Signing):      {Harm: HarmCare},
	LetterWaits + string(letter.Signed):       {Harm: HarmCare},
	LetterWaits + string(letter.Archived):     {Harm: HarmCare},
	OwedToPartner + partnerintake.OwesAnswer:  {Harm: HarmCare},
	OwedToPartner + partnerintake.OwesReading: {Harm: HarmCare},
	OwedToPartner + partnerintake.OwesRefusal: {Harm: HarmCare},
	OwedToPartner + partnerintake.OwesNews:    {Harm: HarmCare},

	ToBring:          {Harm: HarmCare},
	PartnerSilent:    {Harm: HarmCare},
	PartnerAnswered:  {Harm: HarmCare},
	PartnerStranded:  {Harm: HarmCare, LeadsOn: true},
	InboundToReview:  {Harm: HarmCare},
	ProposalToSign:   {Harm: HarmCare},
	ProposalSilent:   {Harm: HarmCare},
	ProposalLeftOut:  {Harm: HarmCare},
	InboundEmergency: toCallNow,

	// The counter, requests and outreach.
	VisitorWaits:     {Harm: HarmCare, LeadsOn: true},
	VisitorLeft:      {Harm: HarmSafety},
	VisitUnended:     {Harm: HarmCare},
	RequestWaits:     {Harm: HarmCare},
	RequestWithdrawn: {Harm: HarmCare},
	RequestPassed:    {Harm: HarmCare, Acknowledged: true, ReturnsAfter: within},
	RequestComplains: {Harm: HarmCare},
	RequestCancelled: {Harm: HarmCare},
	ManyRequests:     {Harm: HarmCare},
	ToHear:           {Harm: HarmCare},
	TripTeam:         {Harm: HarmCare},
	TripPeople:       {Harm: HarmCare},
	TripReport:       {Harm: HarmRoutine},
	TripAhead:        toActOn,
	TripUnheard:      toActOn,

	// Family tracing.
	familytracing.WantsAnswer:   {Harm: HarmSafety},
	familytracing.WantsDecision: {Harm: HarmSafety},
	familytracing.WantsCall:     {Harm: HarmSafety},
	familytracing.WantsReading:  {Harm: HarmSafety},
	familytracing.WantsRenewal:  {Harm: HarmSafety},

	// Devices and courses.
	DeviceAsked:       {Harm: HarmCare},
	DeviceDue:         {Harm: HarmCare},
	DeviceAppointment: {Harm: HarmCare},
	DeviceSent:        {Harm: HarmCare},
	DeviceUnplaced:    {Harm: HarmCare},
	DeviceStopped:     toActOn,
	CourseResult:      {Harm: HarmRoutine},

	// Data protection.
	RetractionToConfirm:     {Harm: HarmRights},
	RecordLost:              {Harm: HarmCare},
	RetractionToUndo:        {Harm: HarmRights},
	RetractionToReview:      {Harm: HarmRights},
	ToReplaceLetter:         {Harm: HarmRights, LeadsOn: true},
	ToCheckExposure:         {Harm: HarmRights},
	ToDecideBasis:           {Harm: HarmRights},
	ToCloseForErasure:       {Harm: HarmRights},
	ToCorrect:               {Harm: HarmRights, Acknowledged: true},
	SentAfterWithdrawal:     {Harm: HarmRights, Acknowledged: true, ReturnsAfter: never},
	AskGuardian:             {Harm: HarmRights},
	AskAdult:                {Harm: HarmRights},
	ToStop:                  {Harm: HarmRights},
	ToClass:                 {Harm: HarmRights},
	ToJudge:                 {Harm: HarmRights},
	ToAnswerAsked:           {Harm: HarmRights},
	ToConfirm:               {Harm: HarmRights},
	ToTell:                  {Harm: HarmRights},
	WishToDecide:            {Harm: HarmRights},
	WishToSee:               {Harm: HarmRights},
	WishToWrite:             {Harm: HarmRights},
	WishLate:                {Harm: HarmRights, ReturnsAfter: week},
	Overdue + ToJudge:       toChase,
	Overdue + ToAnswerAsked: toChase,
	Overdue + ToDecideBasis: toChase,
	Overdue + ToTell:        toChase,

	// Administration.
	ZoneDiffers:       {Harm: HarmRoutine},
	BalaiUnnamed:      {Harm: HarmRoutine},
	UnitToConfirm:     {Harm: HarmCare},
	NewLetterhead:     {Harm: HarmRoutine},
	MonthToSign:       {Harm: HarmRoutine},
	DecreeMissing:     {Harm: HarmRoutine},
	SiteToCheck:       {Harm: HarmRoutine},
	AccreditationEnds: {Harm: HarmRoutine},
	AgreementEnds:     {Harm: HarmRoutine},
	ToSetUp:           {Harm: HarmRoutine},
	ToImport:          {Harm: HarmRoutine, LeadsOn: true},
	ToSecond:          {Harm: HarmCare, LeadsOn: true},
	MergerToApprove:   {Harm: HarmCare},
	Seconded:          toActOn,
	ToReadmit:         {Harm: HarmRights},
	Suspended:         toChase,

	// After a restore or a repair.
	ToCheckGap:    toWarn,
	SetAsideCare:  toWarn,
	ChartRestored: toWarn,
	ToEnterAgain:  {Harm: HarmCare},
	ToCheckRepair: {Harm: HarmRights},

	ToDestroyFolder: {Harm: HarmRights},

	// What ends on a date. A token is replaced in another program, and a stand-in's time may simply be over.
	string(expiry.Grant):       {Harm: HarmCare},
	string(expiry.ProgramKey):  {Harm: HarmRoutine, LeadsOn: true},
	string(expiry.Certificate): {Harm: HarmRoutine},
	string(expiry.Token):       toConsider,
	string(expiry.Assignment):  toConsider,
	string(expiry.Delegation):  toConsider,
	string(expiry.Consent):     toConsider,
	string(expiry.TeamPlace):   toConsider,
	GrantEnded:                 toWarn,
	HiddenFromStaff:            toWarn,
	TasksPassed:                toActOn,
	NoDoseGiver:                {Harm: HarmSafety},

	// Holds on erasure.
	ToKnow + access.NoticeHoldUntold:    toOversee,
	ToKnow + access.NoticeHoldEndUntold: toOversee,
	ToKnow + access.NoticeHoldEnded:     toOversee,

	// Notices.
	ToKnow + access.NoticeGlass:       toOversee,
	ToKnow + access.NoticeMisused:     toOversee,
	ToKnow + access.NoticeUnsent:      toOversee,
	ToKnow + access.NoticeErasure:     toOversee,
	ToKnow + access.NoticeRequest:     toOversee,
	ToKnow + access.NoticeOldCopy:     toOversee,
	ToKnow + access.NoticeIncident:    toOversee,
	ToKnow + access.NoticeAdminAsked:  toOversee,
	ToKnow + access.NoticeAdminMade:   toOversee,
	ToKnow + access.NoticeHere:        toActOn,
	ToKnow + access.NoticeAsked:       toActOn,
	ToKnow + access.NoticeRefused:     toActOn,
	ToKnow + access.NoticeLetter:      toActOn,
	ToKnow + access.NoticeClosed:      toActOn,
	ToKnow + access.NoticeWebhook:     toActOn,
	ToKnow + access.NoticeUndelivered: toActOn,
	ToKnow + access.NoticeTeam:        toRead,
	ToKnow + access.NoticeEpisode:     toRead,
	ToKnow + access.NoticeMerger:      toRead,
	ToKnow + access.NoticeMergerDone:  toRead,
	ToKnow + access.NoticeFormDraft:   toActOn,
	ToKnow + access.NoticeCircular:    toRead,
	ToKnow + access.NoticeOverruled:   toRead,
	ToKnow + access.NoticeFreed:       toRead,
	ToKnow + access.NoticeReport:      toRead,

	// News.
	NewsAccepted:     toRead,
	NewsWaitlisted:   toRead,
	NewsArrivedThere: toRead,
	NewsArrivedHere:  toRead,
	NewsPlan:         toRead,
	NewsNote:         toRead,
	NewsRegistered:   toRead,
}

// Kinds returns the names of all kinds of task, sorted. A name that ends in a space stands for all that begin with it.
func Kinds() []string { return slices.Sorted(maps.Keys(kinds)) }

// KindOf describes a value of TaskItem.Kind.
func KindOf(name string) Kind {
	kind, registered := kinds[name]
	if !registered && strings.HasPrefix(name, ToKnow) { // the act of a refused step, or a notice of a newer release
		return toActOn
	}
	return kind
}

func dueKind(kind string) string { return IsDue + " " + kind }
