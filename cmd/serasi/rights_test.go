package main

import (
	"bytes"
	"io"
	"maps"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/testdata/long"
)

type askingVerb struct {
	act  domain.Action
	args string
}

// addAsking is for the file of a feature: var _ = addAsking(...).
func addAsking(verbs map[string]askingVerb) bool {
	maps.Copy(asking, verbs)
	return true
}

// asking are the verbs that ask the node for something that not everybody may do, with
// the right that it takes. {c} is a case, {x} one to be closed, {y} one to be offered, {h}
// a handoff that waits here; ~ is a blank.
var asking = map[string]askingVerb{
	"case open":    {domain.Register, "--urgency normal --basis consent"},
	"case here":    {domain.Register, "{c}"},
	"case find":    {domain.Find, "sutejo"},
	"case list":    {domain.Find, ""},
	"case show":    {domain.ReadCase, "{c}"},
	"case notes":   {domain.ReadCase, "{c}"},
	"case note":    {domain.AddToCase, "{c} --text makan"},
	"case claim":   {domain.WriteCase, "{c} --claim alias=Jo"},
	"case stage":   {domain.WriteCase, "{c} --stage 2"},
	"case retract": {domain.ReadCase, "{x}"},
	"case death":   {domain.WriteCase, "{x} --day 2026-01-05"},
	"case close":   {domain.WriteCase, "{x} --reason meninggal~dunia"},
	"case assign":  {domain.Assign, "{c} --unit satu"},

	"counter ticket":   {access.ServeCounter, "--need tanya"},
	"counter queue":    {access.ServeCounter, ""},
	"counter list":     {access.ServeCounter, ""},
	"counter call":     {access.ServeCounter, "A"},
	"counter show":     {access.ServeCounter, "2026-01-05-A001"},
	"counter move":     {access.ServeCounter, "2026-01-05-A001 B"},
	"counter end":      {access.ServeCounter, "2026-01-05-A001 informed"},
	"counter register": {access.ServeCounter, "2026-01-05-A001"},
	"counter expected": {access.ServeCounter, ""},
	"counter arrived":  {access.ServeCounter, "{h}"},
	"counter attach":   {access.ServeCounter, "2026-01-05-A001 {c}"},
	"counter desk":     {domain.SetUp, "A --wait-minutes 20"},

	"case custody": {domain.ReadCase, "{c}"}, "case document": {domain.AddToCase, "{c} KEY --kind letter --title surat"},
	"case consent": {domain.WriteCase, "{c} --scope processing --purpose rawat --how written --given-by person"},

	"family members":   {domain.ReadCase, "{c}"},
	"family change":    {domain.ReadCase, "{c} {h}"}, // it reads the member first
	"family add":       {domain.AddToCase, "{c} --name Wati"},
	"family relatives": {domain.ReadCase, "{c}"},
	"family relate":    {domain.WriteCase, "{c} {x}"},
	"family unrelate":  {domain.WriteCase, "{c} {x}"},
	"tracing notices":  {domain.Find, ""},
	"tracing budgets":  {domain.ReadStatus, ""},
	"tracing show":     {domain.ReadCase, "{c}"},
	"tracing ask":      {domain.PrepareOffer, "{c} --basis consent"},
	"tracing post":     {domain.PrepareOffer, "{c} --kind found"},
	"tracing judge":    {domain.PrepareOffer, "{c} {h} MGL {h}"},
	"tracing agree":    {domain.PrepareOffer, "{c} {h}"},
	"tracing reunion":  {domain.PrepareOffer, "{c} {h}"},
	"tracing end":      {domain.PrepareOffer, "{c} {h}"},
	"tracing wish":     {domain.PrepareOffer, "{c} --unwilling=false"},

	"handoff offer":   {domain.Offer, "{y} --to MGL --reason sakit --wanted tempat --basis vital~interest --basis-why darurat"},
	"handoff list":    {domain.PrepareAnswer, ""},
	"handoff show":    {domain.PrepareAnswer, "{h}"},
	"handoff read":    {domain.PrepareAnswer, "{h}"},
	"handoff accept":  {domain.Answer, "{h}"},
	"handoff receive": {domain.Arrive, "{h}"},

	"device list":    {access.RunWorkshop, ""},
	"device ask":     {domain.AddToCase, "{c} kruk"},
	"device promise": {domain.SetUp, "kruk"},
	"course list":    {access.RunCourses, ""},
	"course add":     {access.RunCourses, "Pijat"},
	"site list":      {domain.ReadStatus, ""},
	"site check":     {domain.SetUp, "Manahan"},
	"directory list": {access.ReadDirectory, ""},
	"directory show": {access.ReadDirectory, "MGL"},
	"directory set":  {domain.SetUp, "--capabilities braille"},

	"case goal":         {domain.WriteCase, "{c} --problem a --aim b --activity c --component K1 --base harian --from 2098-01-01 --until 2098-02-01"},
	"case settle":       {domain.WriteCase, "{x} --given informasi --destination rumah"},
	"case refer":        {domain.Offer, "{y} --partner M00009 --reason demam --wanted periksa"},
	"case reopen":       {domain.WriteCase, "{c}"},
	"case ending":       {domain.WriteCase, "{c} --reason lainnya"},
	"case unregister":   {domain.Assign, "{x} --why ganda"},
	"report check":      {domain.ReadReport, "2025-Q1"},
	"report changes":    {domain.ReadReport, "2025"},
	"report sign":       {domain.SignReport, "2025-01 00"},
	"report show":       {domain.ReadReport, "2025-01"},
	"national show":     {access.ReadNational, ""},
	"national file":     {access.ReadNational, "2025-01"},
	"national own":      {domain.ReadReport, "2025-01"},
	"national correct":  {domain.SignReport, "2025-01 00"},
	"national enter":    {domain.SignReport, "2025-01 KEY"},
	"national withdraw": {domain.SignReport, "2025-01 efata"},
	"report register":   {domain.FeedRegister, "2025-01 --persons --basis Permensos --reason diminta~oleh~pusat"},

	"audit":        {domain.ReadAudit, "--case {c}"},
	"erasure ask":  {domain.Erase, "{c} --reason masa~simpan~habis --letter B-1"},
	"erasure list": {domain.Oversee, ""},

	"wish holders": {domain.KeepPrivacy, "{c}"},
	"wish list":    {domain.Oversee, ""},
	"wish show":    {domain.Oversee, "{h}"},
	"wish sheet":   {domain.Oversee, "{h}"},
	"wish decide":  {domain.KeepPrivacy, "{h}"},
	"wish letter":  {domain.KeepPrivacy, "{h} M00001"},
	"wish reply":   {domain.KeepPrivacy, "{h} M00001 posted"},

	"second list":    {domain.Confirm, ""},
	"second confirm": {domain.Confirm, ""},
	"second refuse":  {domain.Confirm, ""},

	"team list":           {domain.ReadCase, "{c}"},
	"team add":            {domain.Assign, "{c} Uji~desk pendamping"},
	"team drop":           {domain.Assign, "{c} Uji~desk"},
	"assist list":         {access.Assist, ""},
	"assist show":         {access.Assist, "{c}"},
	"assist note":         {access.Assist, "{c} --text sehat"},
	"assist done":         {access.Assist, "{c} {c}"},
	"dispatch list":       {domain.KeepLetters, ""},
	"dispatch note":       {domain.KeepLetters, "{h} pos"},
	"offline-visits show": {domain.ReadStatus, ""},
	"offline-visits on":   {access.AllowOffline, ""},
	"offline-visits off":  {access.AllowOffline, ""},
	"watch":               {access.Watch, ""},
	"events":              {access.Watch, ""},
	"hours show":          {access.Watch, ""},
	"hours set":           {domain.ManageNode, "07:00 17:00"},
	"hours always":        {domain.ManageNode, ""},
	"hours maintenance":   {domain.ManageNode, "0"},
	"watching":            {access.Watch, ""},
	"recovery check":      {domain.ManageNode, ""},
	"replaced list":       {domain.Oversee, ""},
	"replaced export":     {domain.Oversee, "tertinggal"},
	"keeper list":         {domain.ReadStatus, ""},
	"keeper choose":       {access.ChooseKeepers, ""},
	"keeper give-up":      {access.ChooseKeepers, ""},
	"training show":       {domain.ReadStatus, ""},
	"training on":         {access.RunTraining, ""},
	"training off":        {access.RunTraining, ""},
	"training reset":      {access.RunTraining, ""},

	"partner sent":     {access.AnswerRequests, ""},
	"partner enter":    {access.AnswerRequests, "M00009 7/I --need tongkat"},
	"partner accept":   {access.AnswerRequests, "{h}"},
	"partner add":      {domain.SetUp, "--name Kasih --kind lks"},
	"partner places":   {domain.SetUp, "M00009 --total 2 --free 1"},
	"partner accounts": {access.KeepPartnerAccounts, "M00009"},
	"partner invite":   {access.KeepPartnerAccounts, "M00009 endah --name Endah --role manajer"},

	"import list":     {domain.PrepareImport, ""},
	"import earlier":  {domain.PrepareImport, ""},
	"import repair":   {domain.Import, "--yes"},
	"import try":      {domain.PrepareImport, "KEY"},
	"import run":      {domain.PrepareImport, "KEY"},
	"import template": {domain.PrepareImport, ""},
	"proposal list":   {domain.Find, ""},
	"own list":        {domain.ReadStatus, ""},
	"own programme":   {domain.SetUp, "Jamkesda"},
	"own law":         {domain.SetUp, "Perda --remove"},

	"user list":         {domain.ManageUsers, ""},
	"user add":          {domain.ManageUsers, "tono --name Tono --role auditor"},
	"user change":       {domain.ManageUsers, "nobody --unit satu"},
	"user link":         {domain.ManageUsers, "nobody"},
	"user disable":      {domain.ManageUsers, "nobody"},
	"user enable":       {domain.ManageUsers, "nobody"},
	"user set-password": {domain.ManageUsers, "nobody"},

	"certificate new":    {domain.ManageNode, ""},
	"certificate switch": {domain.ManageNode, ""},
	"public show":        {domain.ReadStatus, ""},
	"app list":           {access.OpenPublicPort, ""},
	"app show":           {access.OpenPublicPort, "M00009"},
	"app allow":          {access.OpenPublicPort, "M00009 --purpose uji --scope referrals"},
	"app token":          {access.OpenPublicPort, "M00009"},
	"app webhook":        {access.OpenPublicPort, "M00009"},
	"app deliveries":     {access.OpenPublicPort, "M00009"},
	"app off":            {access.OpenPublicPort, "M00009"},
	"app open-data":      {access.OpenPublicPort, "--off"},
	"public on":          {access.OpenPublicPort, ""},
	"public risk":        {access.OpenPublicPort, "--withdraw"},
	"public off":         {access.OpenPublicPort, ""},
	"public hours":       {domain.SetUp, "--places 3"},
	"request consent":    {access.AnswerRequests, "P-X"},
	"request code":       {domain.WriteCase, "{c} adik --consent-by person"},
	"request list":       {access.AnswerRequests, ""},
	"request add":        {access.AnswerRequests, "tongkat"},
	"request show":       {access.AnswerRequests, "P-X"},
	"request reply":      {access.AnswerRequests, "P-X"},
	"request pass":       {access.AnswerRequests, "P-X"},
	"request close":      {access.AnswerRequests, "P-X"},
	"request case":       {access.AnswerRequests, "P-X"},

	"invite":         {domain.ManageNode, "BKS"},
	"address":        {domain.ManageNode, ""},
	"keys list":      {domain.ManageNode, ""},
	"keys rotate":    {domain.ManageNode, "seal"},
	"time show":      {domain.ManageNode, ""},
	"time confirm":   {domain.ManageNode, ""},
	"leave":          {domain.LeaveGroup, ""},
	"officer submit": {domain.ManageNode, "KEY"},
	"member suspend": {domain.ManageNode, "MGL --officer o.key --passphrase-file KEY"},

	"release list": {domain.ReadStatus, ""},

	"circular list": {domain.ReadStatus, ""},
	"place list":    {domain.ReadCase, "{c}"},
	"place ask":     {domain.PrepareOffer, "{c} MGL"},
	"place heard":   {domain.PrepareAnswer, ""},
	"place answer":  {domain.PrepareAnswer, "{h} no"},
	"custody show":  {domain.ReadCase, "{c}"},
	"custody file":  {domain.ReadCase, "{c}"},

	"review show": {domain.ReadStatus, ""},
	"status":      {domain.ReadStatus, ""}, "doctor": {domain.ReadStatus, ""}, "outbox": {domain.ReadStatus, ""}, "federation": {domain.ReadStatus, ""},
	"member list": {domain.ReadStatus, ""}, "member show": {domain.ReadStatus, "MGL"}, "ledger head": {domain.ReadStatus, ""}, "ledger log": {domain.ReadStatus, ""},
}

// aside are the other verbs, by why they are not asked here.
var aside = map[string]string{
	"begins with the call of recovery check, and then needs a person at the terminal": "recovery~print recovery~replace keys~replace-all",
	"runs other commands, on the server itself":                                       "setup",
	"is for whoever serves the counter or reads reports: see node/office/frontdesk":   "counter~month",
	"works without a node, or on its folder": `backup~list backup~test bench~carried bench~cases bench~catchup bench~failover bench~idle bench~ledger bench~line bench~memory bench~restore bench~scale
		bench~transfer
		bench~cheap bench~start
		bench~list bench~house bench~backup
		bench~grow bench~national bench~tracing bench~staff bench~import bench~public bench~search config~check config~show custody~verify demo init join ledger~verify letter~roster officer~name officer~new officer~show officer~sign recover recovery~new recovery~show recovery~unlock
		rejoin restore run version`,
	"is for everybody, or about oneself":              "today certificate~show first-admin sign-in sign-out second-factor token~list token~new token~revoke letter~verify support",
	"is tried by TestNotesOnAHandoffBetweenRealNodes": `handoff~note`,

	"takes a circular: see the script circular": "circular~file circular~show circular~publish circular~sign circular~withdraw",
	"see TestAQuestionFromTheCommandLine":       "question~ask",

	"works on the credentials of systemd, as root": `root-key~show root-key~protect root-key~enter
		root-key~ask-at-console root-key~unseal root-key~upgrade`,

	"see the script ask-once": "backup~start new-admin",

	"see TestAPlaceIsFoundFromTheCommandLine": "place~offer",

	"takes a release: see the script release": "release~sign release~withdraw upgrade",

	"is done as handoff accept is": `handoff~answer handoff~ask handoff~cancel handoff~close handoff~confirm-cancel handoff~decline handoff~depart handoff~hold
		handoff~redirect handoff~report handoff~start handoff~wait handoff~withdraw`,
	"is done as partner accept is":               "partner~decline partner~show partner~write partner~consent partner~settle",
	"is done as partner add is":                  "partner~change partner~attach partner~detach",
	"checks a file without a node":               "national~verify",
	"reads the directory of all balai":           "partner~lks",
	"is done as partner invite is":               "partner~link partner~disable",
	"takes either of two rights":                 "partner~list partner~scans partner~scan",
	"is done as member suspend is":               "approve council member~revoke member~successor member~void reassign switch time~set-back voters",
	"see TestProposalFromTheCommandLine":         "proposal~add proposal~annex proposal~answer proposal~show proposal~sign own~form",
	"looks its record up in the list first":      "device~show device~change device~order course~change course~show course~enrol site~drop",
	"reads an import first, as import list does": "import~corrections import~discard import~show import~undo",
	"takes a link: see the scripts that restore": "review~links review~list review~confirm",
	"takes two people: see the script of a node": "backup erasure~confirm erasure~drop erasure~spare",
}

// Each verb refuses exactly those who lack the right: the table is the one that
// pages and REST go by. A new verb has to say what it asks for.
func TestEveryVerbAsksTheTable(t *testing.T) {
	long.Test(t)
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "SRK", "MGL")
	b, other := c.Of("SRK"), c.Of("MGL")
	say := func(args ...string) (int, string) {
		var out, said bytes.Buffer
		code := run(t.Context(), append([]string{"--no-input"}, args...), strings.NewReader(""), &out, &said)
		return code, said.String()
	}
	if code, said := say("officer", "new", "--out", "o.key", "--passphrase-file", "KEY"); code != exit.OK {
		t.Fatal(said)
	}
	h := other.Offer(other.Open("Sulastri", nil).ID, "SRK", nil)
	b.WaitStage(h.ID, "offered")
	id := func(name string) string { return string(b.Open(name, nil).ID) }
	fill := strings.NewReplacer("{c}", id("Paimin"), "{x}", id("Tugiyem"), "{y}", id("Wagiman"), "{h}", string(h.ID))
	apart := strings.Fields(strings.Join(slices.Collect(maps.Values(aside)), " "))
	for _, verb := range leaves(newApp(nil, nil, io.Discard, io.Discard).Root()) {
		if _, asks := asking[verb]; asks == slices.Contains(apart, strings.ReplaceAll(verb, " ", "~")) {
			t.Errorf("serasi %s: say in one of the tables what it asks for, or why it is not asked", verb)
		}
	}
	roles := map[string]domain.Role{
		"worker": domain.Worker, "desk": domain.FrontDesk, "dpo": domain.DPO, "supervisor": domain.Supervisor, "admin": domain.AdminIT, "head": domain.Head,
	}
	for _, login := range []string{"worker", "desk", "dpo", "supervisor", "admin", "head"} { // whom the head takes in is somebody's case then
		token, role := tokenOf(t, b, login), roles[login]
		for _, verb := range slices.Sorted(maps.Keys(asking)) { // the commands change cases that later ones use
			x := asking[verb]
			args := strings.Fields(verb + " " + fill.Replace(x.args))
			for i := range args {
				args[i] = strings.ReplaceAll(args[i], "~", " ")
			}
			code, said := say(append([]string{"--url", b.URL(), "--token-file", token}, args...)...)
			may := allowed(role, x.act, strings.HasPrefix(x.args, "{c}") || strings.HasPrefix(x.args, "{x}") || strings.Contains(x.args, "--case"))
			if (code != exit.NotAllowed) != may || code == exit.Unreachable {
				t.Errorf("serasi %s by %s: exit code %d, the table says %v: %s", verb, login, code, may, said)
			}
		}
	}
}

// leaves are the verbs that do something, as they are typed.
func leaves(cmd *cobra.Command) (all []string) {
	for _, sub := range cmd.Commands() {
		all = append(all, leaves(sub)...)
	}
	if len(all) == 0 || strings.Contains(cmd.Use, " ") { // it takes something itself
		all = append(all, strings.TrimPrefix(cmd.CommandPath(), "serasi "))
	}
	return all
}

// allowed is what the table says of somebody who leads the case, or who is as near to it
// as their role can be.
func allowed(role domain.Role, act domain.Action, onCase bool) bool {
	by := domain.Actor{User: "u", Roles: []domain.Role{role}, StepUp: true}
	near := map[domain.Role]access.Relation{domain.Worker: access.Assigned, domain.Supervisor: access.SameUnit}[role]
	switch {
	case !onCase && act != access.Assist && act != domain.Export: // their lists are of the cases that one is near
		near = access.NoRelation
	case near == "":
		near = access.SameBalai
	}
	return access.Authorizer{}.Rule(by, act, near) == nil
}

// tokenOf writes a token of somebody into a file.
func tokenOf(t *testing.T, b *nodetest.Balai, login string) string {
	t.Helper()
	var out struct{ Token string }
	b.Must("", http.MethodPost, "/tokens", map[string]any{
		"login": login, "password": nodetest.Password, "label": "hak", "scopes": []string{"read", "write", "handoff", "node", "stepup"},
	}, &out)
	file := filepath.Join(t.TempDir(), login)
	if err := os.WriteFile(file, []byte(out.Token), 0o600); err != nil {
		t.Fatal(err)
	}
	return file
}
