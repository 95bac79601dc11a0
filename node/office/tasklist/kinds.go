package tasklist

import (
	"maps"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
	"serasi/node/platform/expiry"
)

var (
	toRead    = todo.Kind{Harm: todo.HarmNone, Acknowledged: true}
	toActOn   = todo.Kind{Harm: todo.HarmCare, Acknowledged: true}
	toOversee = todo.Kind{Harm: todo.HarmRights, Acknowledged: true}
	toWarn    = todo.Kind{Harm: todo.HarmSafety, Acknowledged: true}
	toChase   = todo.Kind{Harm: todo.HarmRights, Acknowledged: true, ReturnsAfter: todo.Within}

	toConsider = todo.Kind{Harm: todo.HarmRoutine, Acknowledged: true, ReturnsAfter: never}
	toAskDaily = todo.Kind{Harm: todo.HarmSafety, Acknowledged: true, ReturnsAfter: todo.Within}
)

// kinds describes the tasks that this package makes itself. The test in node/tests/tasks fails unless each has a scenario.
var kinds = map[string]todo.Kind{
	// Danger and health.
	ToApproveClosure: {Harm: todo.HarmSafety},
	ClosedAtRisk:     {Harm: todo.HarmSafety},
	ToProtect:        {Harm: todo.HarmSafety, Untaken: true},
	InDanger:         {Harm: todo.HarmSafety, Untaken: true},
	ToReassess:       {Harm: todo.HarmSafety},
	IncidentOpen:     {Harm: todo.HarmSafety, Untaken: true},
	ToCheckMedicines: {Harm: todo.HarmSafety},
	ToCheckDoseTimes: {Harm: todo.HarmSafety},
	MedicinesHeld:    {Harm: todo.HarmSafety},
	ToGiveDose:       {Harm: todo.HarmCare},
	MedicinesUnseen:  {Harm: todo.HarmCare, Acknowledged: true, ReturnsAfter: todo.Week},
	MissedContact:    {Harm: todo.HarmSafety, Acknowledged: true, ReturnsAfter: todo.Within},
	DangerComes:      toWarn,
	DangerUnheard:    toWarn,
	DangerUnattended: {Harm: todo.HarmSafety, Acknowledged: true, ReturnsAfter: todo.AtOnce, Untaken: true},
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
	ToBringBack:      {Harm: todo.HarmSafety},
	ToOfferAgain:     {Harm: todo.HarmSafety},
	ToConfirmReturn:  {Harm: todo.HarmSafety},

	// What another balai has removed.
	removedKind(caseload.RemovedMedicine): toWarn,
	removedKind(caseload.RemovedAllergy):  toWarn,
	removedKind(caseload.RemovedDanger):   toWarn,
	removedKind(caseload.RemovedBan):      toWarn,
	removedKind(caseload.RemovedCare):     toWarn,
	removedKind(caseload.RemovedEntry):    toWarn,

	// Work in a case.
	WorkSentBack:      {Harm: todo.HarmCare},
	NoWorker:          {Harm: todo.HarmCare, Untaken: true, Section: todo.SectionUnassigned},
	WorkerLeft:        {Harm: todo.HarmCare, Untaken: true, Section: todo.SectionUnassigned},
	NoBed:             {Harm: todo.HarmCare},
	ToApprove:         {Harm: todo.HarmCare, Section: todo.SectionSign},
	LeftOver:          {Harm: todo.HarmCare},
	ToCloseAfterDeath: {Harm: todo.HarmCare},
	AskForFamily:      {Harm: todo.HarmCare},
	AskForPartner:     {Harm: todo.HarmCare},
	ToFillSection:     {Harm: todo.HarmCare},
	SectionSigned:     {Harm: todo.HarmCare},
	SectionGivenBack:  {Harm: todo.HarmCare},
	SectionStuck:      {Harm: todo.HarmCare},
	VisitUnfiled:      {Harm: todo.HarmCare},
	HalfTyped:         {Harm: todo.HarmCare},
	Resting:           {Harm: todo.HarmCare},
	IsDue:             {Harm: todo.HarmCare},

	dueKind(care.DueStage):     {Harm: todo.HarmCare},
	dueKind(care.DueConsent):   {Harm: todo.HarmCare},
	dueKind(care.DueReview):    {Harm: todo.HarmCare},
	dueKind(care.DueGoal):      {Harm: todo.HarmCare},
	dueKind(care.DueFeedback):  {Harm: todo.HarmCare},
	dueKind(care.DueDouble):    {Harm: todo.HarmCare},
	dueKind(care.DueAftercare): {Harm: todo.HarmCare},

	dueKind(care.DueAssessment): {Harm: todo.HarmCare},
	dueKind(care.DuePlan):       {Harm: todo.HarmCare},

	// Handoffs.
	ToAgreeToCancel: {Harm: todo.HarmCare, Inbox: domain.PrepareAnswer, Section: todo.SectionHandoffs},

	ToAnswer:           {Harm: todo.HarmCare, Inbox: domain.PrepareAnswer, Untaken: true, Section: todo.SectionHandoffs},
	Answered:           {Harm: todo.HarmCare, Section: todo.SectionHandoffs},
	Travels:            {Harm: todo.HarmCare, Inbox: domain.PrepareAnswer, Section: todo.SectionHandoffs},
	Serves:             {Harm: todo.HarmCare, Inbox: domain.PrepareAnswer, Section: todo.SectionHandoffs},
	ToArrange:          {Harm: todo.HarmCare, Section: todo.SectionHandoffs},
	JourneyOut:         {Harm: todo.HarmCare, Section: todo.SectionHandoffs},
	JourneyIn:          {Harm: todo.HarmCare, Section: todo.SectionHandoffs},
	ToHandOver:         {Harm: todo.HarmCare, Inbox: domain.PrepareAnswer, Section: todo.SectionHandoffs},
	ToReconcile:        {Harm: todo.HarmCare, Section: todo.SectionHandoffs},
	ToSign:             {Harm: todo.HarmCare, Untaken: true, Section: todo.SectionSign},
	Unsendable:         {Harm: todo.HarmCare},
	SentBack:           {Harm: todo.HarmCare},
	Unfinished:         {Harm: todo.HarmCare},
	todo.ToTellOfDeath: {Harm: todo.HarmCare},
	BedAhead:           {Harm: todo.HarmCare, Acknowledged: true, Section: todo.SectionHandoffs},
	NoteUnheard:        toActOn,
	ToTelephone:        {Harm: todo.HarmSafety, Acknowledged: true, ReturnsAfter: todo.AtOnce, Section: todo.SectionHandoffs},
	Troubled:           {Harm: todo.HarmCare, Acknowledged: true, ReturnsAfter: todo.Within, Section: todo.SectionHandoffs},

	Ended + "cancelled":  {Harm: todo.HarmCare, Section: todo.SectionDeclined},
	Ended + "declined":   {Harm: todo.HarmCare, Section: todo.SectionDeclined},
	Ended + "expired":    {Harm: todo.HarmCare, Section: todo.SectionDeclined},
	Ended + "redirected": {Harm: todo.HarmCare, Section: todo.SectionDeclined},
	Ended + "rejected":   {Harm: todo.HarmCare, Section: todo.SectionDeclined},
	Ended + "withdrawn":  {Harm: todo.HarmCare, Section: todo.SectionDeclined},
	Ended + "lapsed":     {Harm: todo.HarmSafety, Section: todo.SectionDeclined},

	// Letters and partners.
	LetterWaits + string(letter.Draft):    {Harm: todo.HarmCare},
	LetterWaits + string(letter.Checking): {Harm: todo.HarmCare, Section: todo.SectionSign},
	LetterWaits + string(letter.Initials): {Harm: todo.HarmCare, Section: todo.SectionSign},
	LetterWaits + string(letter.Signing):  {Harm: todo.HarmCare, Section: todo.SectionSign},
	LetterWaits + string(letter.Signed):   {Harm: todo.HarmCare},
	LetterWaits + string(letter.Archived): {Harm: todo.HarmCare},

	ToBring:          {Harm: todo.HarmCare},
	PartnerSilent:    {Harm: todo.HarmCare},
	PartnerAnswered:  {Harm: todo.HarmCare},
	InboundEmergency: {Harm: todo.HarmSafety, Acknowledged: true, ReturnsAfter: todo.AtOnce, Untaken: true},

	// Data protection.
	RetractionToConfirm:     {Harm: todo.HarmRights},
	RecordLost:              {Harm: todo.HarmCare},
	RetractionToUndo:        {Harm: todo.HarmRights},
	RetractionToReview:      {Harm: todo.HarmRights},
	ToReplaceLetter:         {Harm: todo.HarmRights, LeadsOn: true},
	ToCheckExposure:         {Harm: todo.HarmRights},
	ToDecideBasis:           {Harm: todo.HarmRights},
	ToCloseForErasure:       {Harm: todo.HarmRights},
	ToCorrect:               {Harm: todo.HarmRights, Acknowledged: true},
	SentAfterWithdrawal:     {Harm: todo.HarmRights, Acknowledged: true, ReturnsAfter: never},
	AskGuardian:             {Harm: todo.HarmRights},
	AskAdult:                {Harm: todo.HarmRights},
	todo.ToStop:             {Harm: todo.HarmRights, Section: todo.SectionHandoffs},
	ToClass:                 {Harm: todo.HarmRights},
	ToJudge:                 {Harm: todo.HarmRights},
	ToAnswerAsked:           {Harm: todo.HarmRights},
	ToConfirm:               {Harm: todo.HarmRights},
	ToTell:                  {Harm: todo.HarmRights},
	Overdue + ToJudge:       toChase,
	Overdue + ToAnswerAsked: toChase,
	Overdue + ToDecideBasis: toChase,
	Overdue + ToTell:        toChase,

	// Administration.
	UnitToConfirm:     {Harm: todo.HarmCare},
	MonthToSign:       {Harm: todo.HarmRoutine, Section: todo.SectionSign},
	DecreeMissing:     {Harm: todo.HarmRoutine},
	AccreditationEnds: {Harm: todo.HarmRoutine},
	AgreementEnds:     {Harm: todo.HarmRoutine},
	ToSetUp:           {Harm: todo.HarmRoutine},
	ToSecond:          {Harm: todo.HarmCare, LeadsOn: true},
	Seconded:          toActOn,

	// After a restore or a repair.
	ChartRestored: toWarn,

	// What ends on a date. A token is replaced in another program, and a stand-in's time may simply be over.
	string(expiry.Grant):       {Harm: todo.HarmCare},
	string(expiry.ProgramKey):  {Harm: todo.HarmRoutine, LeadsOn: true},
	string(expiry.Certificate): {Harm: todo.HarmRoutine},
	string(expiry.Token):       toConsider,
	string(expiry.Assignment):  toConsider,
	string(expiry.Delegation):  toConsider,
	string(expiry.Consent):     toConsider,
	string(expiry.TeamPlace):   toConsider,
	GrantEnded:                 toWarn,
	HiddenFromStaff:            toWarn,
	TasksPassed:                toActOn,
	NoDoseGiver:                {Harm: todo.HarmSafety},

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

// Kinds returns the names of the kinds of task that no feature declares, sorted. A name that ends in a space stands for all
// that begin with it.
func Kinds() []string { return slices.Sorted(maps.Keys(kinds)) }

// KindOf describes the kind of a task that came from an Index.
func KindOf(t todo.TaskItem) todo.Kind { return kindOf(&t) }

func kindOf(t *todo.TaskItem) todo.Kind {
	if t.Traits != nil {
		return *t.Traits
	}
	kind, registered := kinds[t.Kind]
	if !registered && strings.HasPrefix(t.Kind, ToKnow) { // the act of a refused step, or a notice of a newer release
		return toActOn
	}
	return kind
}

func dueKind(kind string) string { return IsDue + " " + kind }
