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

	"serasi/cmd/serasi/internal/exit"
	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/nodetest"
	"serasi/testdata/long"
)

type askingVerb struct {
	act  casework.Action
	args string
}

// addAsking is for the file of a room: var _ = addAsking(...).
func addAsking(verbs map[string]askingVerb) bool {
	maps.Copy(asking, verbs)
	return true
}

// asking are the verbs that ask the node for something that not everybody may do, with
// the right that it takes. {c} is a case, {x} one to be closed, {y} one to be offered, {h}
// a handoff that waits here; ~ is a blank.
var asking = map[string]askingVerb{
	"case open":    {casework.Register, "--urgency normal --basis consent"},
	"case here":    {casework.Register, "{c}"},
	"case find":    {casework.Find, "sutejo"},
	"case list":    {casework.Find, ""},
	"case show":    {casework.ReadCase, "{c}"},
	"case notes":   {casework.ReadCase, "{c}"},
	"case note":    {casework.AddToCase, "{c} --text makan"},
	"case claim":   {casework.WriteCase, "{c} --claim alias=Jo"},
	"case stage":   {casework.WriteCase, "{c} --stage 2"},
	"case retract": {casework.ReadCase, "{x}"},
	"case death":   {casework.WriteCase, "{x} --day 2026-01-05"},
	"case close":   {casework.WriteCase, "{x} --reason meninggal~dunia"},
	"case assign":  {casework.Assign, "{c} --unit satu"},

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
	"counter desk":     {casework.SetUp, "A --wait-minutes 20"},

	"case custody": {casework.ReadCase, "{c}"}, "case document": {casework.AddToCase, "{c} KEY --kind letter --title surat"},
	"case consent": {casework.WriteCase, "{c} --scope processing --purpose rawat --how written --given-by person"},

	"family members":   {casework.ReadCase, "{c}"},
	"family change":    {casework.ReadCase, "{c} {h}"}, // it reads the member first
	"family add":       {casework.AddToCase, "{c} --name Wati"},
	"family relatives": {casework.ReadCase, "{c}"},
	"family relate":    {casework.WriteCase, "{c} {x}"},
	"family unrelate":  {casework.WriteCase, "{c} {x}"},
	"tracing notices":  {casework.Find, ""},
	"tracing budgets":  {casework.ReadStatus, ""},
	"tracing show":     {casework.ReadCase, "{c}"},
	"tracing ask":      {casework.PrepareOffer, "{c} --basis consent"},
	"tracing post":     {casework.PrepareOffer, "{c} --kind found"},
	"tracing judge":    {casework.PrepareOffer, "{c} {h} MGL {h}"},
	"tracing agree":    {casework.PrepareOffer, "{c} {h}"},
	"tracing reunion":  {casework.PrepareOffer, "{c} {h}"},
	"tracing end":      {casework.PrepareOffer, "{c} {h}"},
	"tracing wish":     {casework.PrepareOffer, "{c} --unwilling=false"},

	"handoff offer":   {casework.Offer, "{y} --to MGL --reason sakit --wanted tempat --basis vital~interest --basis-why darurat"},
	"handoff list":    {casework.PrepareAnswer, ""},
	"handoff show":    {casework.PrepareAnswer, "{h}"},
	"handoff read":    {casework.PrepareAnswer, "{h}"},
	"handoff accept":  {casework.Answer, "{h}"},
	"handoff receive": {casework.Arrive, "{h}"},

	"device list":    {access.RunWorkshop, ""},
	"device ask":     {casework.AddToCase, "{c} kruk"},
	"device promise": {casework.SetUp, "kruk"},
	"course list":    {access.RunCourses, ""},
	"course add":     {access.RunCourses, "Pijat"},
	"site list":      {casework.ReadStatus, ""},
	"site check":     {casework.SetUp, "Manahan"},
	"directory list": {casework.ReadStatus, ""},
	"directory show": {casework.ReadStatus, "MGL"},
	"directory set":  {casework.SetUp, "--capabilities braille"},

	"case goal":         {casework.WriteCase, "{c} --problem a --aim b --activity c --component K1 --base harian --from 2098-01-01 --until 2098-02-01"},
	"case settle":       {casework.WriteCase, "{x} --given informasi --destination rumah"},
	"case refer":        {casework.Offer, "{y} --partner M00009 --reason demam --wanted periksa"},
	"case reopen":       {casework.WriteCase, "{c}"},
	"case ending":       {casework.WriteCase, "{c} --reason lainnya"},
	"case unregister":   {casework.Assign, "{x} --why ganda"},
	"report check":      {casework.ReadReport, "2025-Q1"},
	"report changes":    {casework.ReadReport, "2025"},
	"report sign":       {casework.SignReport, "2025-01 00"},
	"report show":       {casework.ReadReport, "2025-01"},
	"national show":     {access.ReadNational, ""},
	"national file":     {access.ReadNational, "2025-01"},
	"national own":      {casework.ReadReport, "2025-01"},
	"national correct":  {casework.SignReport, "2025-01 00"},
	"national enter":    {casework.SignReport, "2025-01 KEY"},
	"national withdraw": {casework.SignReport, "2025-01 efata"},
	"report register":   {casework.FeedRegister, "2025-01 --persons --basis Permensos --reason diminta~oleh~pusat"},

	"audit":        {casework.ReadAudit, "--case {c}"},
	"erasure ask":  {casework.Erase, "{c} --reason masa~simpan~habis --letter B-1"},
	"erasure list": {casework.Oversee, ""},

	"wish holders": {casework.KeepPrivacy, "{c}"},
	"wish list":    {casework.Oversee, ""},
	"wish show":    {casework.Oversee, "{h}"},
	"wish sheet":   {casework.Oversee, "{h}"},
	"wish decide":  {casework.KeepPrivacy, "{h}"},
	"wish letter":  {casework.KeepPrivacy, "{h} M00001"},
	"wish reply":   {casework.KeepPrivacy, "{h} M00001 posted"},

	"second list":    {casework.Confirm, ""},
	"second confirm": {casework.Confirm, ""},
	"second refuse":  {casework.Confirm, ""},

	"team list":           {casework.ReadCase, "{c}"},
	"team add":            {casework.Assign, "{c} Uji~desk pendamping"},
	"team drop":           {casework.Assign, "{c} Uji~desk"},
	"assist list":         {access.Assist, ""},
	"assist show":         {access.Assist, "{c}"},
	"assist note":         {access.Assist, "{c} --text sehat"},
	"assist done":         {access.Assist, "{c} {c}"},
	"dispatch list":       {casework.KeepLetters, ""},
	"dispatch note":       {casework.KeepLetters, "{h} pos"},
	"offline-visits show": {casework.ReadStatus, ""},
	"offline-visits on":   {access.AllowOffline, ""},
	"offline-visits off":  {access.AllowOffline, ""},
	"watch":               {access.Watch, ""},
	"events":              {access.Watch, ""},
	"hours show":          {access.Watch, ""},
	"hours set":           {casework.ManageNode, "07:00 17:00"},
	"hours always":        {casework.ManageNode, ""},
	"hours maintenance":   {casework.ManageNode, "0"},
	"watching":            {access.Watch, ""},
	"recovery check":      {casework.ManageNode, ""},
	"replaced list":       {casework.Oversee, ""},
	"replaced export":     {casework.Oversee, "tertinggal"},
	"keeper list":         {casework.ReadStatus, ""},
	"keeper choose":       {access.ChooseKeepers, ""},
	"keeper give-up":      {access.ChooseKeepers, ""},
	"training show":       {casework.ReadStatus, ""},
	"training on":         {access.RunTraining, ""},
	"training off":        {access.RunTraining, ""},
	"training reset":      {access.RunTraining, ""},

	"partner sent":     {access.AnswerRequests, ""},
	"partner enter":    {access.AnswerRequests, "M00009 7/I --need tongkat"},
	"partner accept":   {access.AnswerRequests, "{h}"},
	"partner add":      {casework.SetUp, "--name Kasih --kind lks"},
	"partner places":   {casework.SetUp, "M00009 --total 2 --free 1"},
	"partner accounts": {access.KeepPartnerAccounts, "M00009"},
	"partner invite":   {access.KeepPartnerAccounts, "M00009 endah --name Endah --role manajer"},

	"import list":     {casework.PrepareImport, ""},
	"import earlier":  {casework.PrepareImport, ""},
	"import repair":   {casework.Import, "--yes"},
	"import try":      {casework.PrepareImport, "KEY"},
	"import run":      {casework.PrepareImport, "KEY"},
	"import template": {casework.PrepareImport, ""},
	"proposal list":   {casework.Find, ""},
	"own list":        {casework.ReadStatus, ""},
	"own programme":   {casework.SetUp, "Jamkesda"},
	"own law":         {casework.SetUp, "Perda --remove"},

	"user list":         {casework.ManageUsers, ""},
	"user add":          {casework.ManageUsers, "tono --name Tono --role auditor"},
	"user link":         {casework.ManageUsers, "nobody"},
	"user disable":      {casework.ManageUsers, "nobody"},
	"user enable":       {casework.ManageUsers, "nobody"},
	"user set-password": {casework.ManageUsers, "nobody"},

	"certificate new":    {casework.ManageNode, ""},
	"certificate switch": {casework.ManageNode, ""},
	"public show":        {casework.ReadStatus, ""},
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
	"public hours":       {casework.SetUp, "--places 3"},
	"request consent":    {access.AnswerRequests, "P-X"},
	"request code":       {casework.WriteCase, "{c} adik --consent-by person"},
	"request list":       {access.AnswerRequests, ""},
	"request add":        {access.AnswerRequests, "tongkat"},
	"request show":       {access.AnswerRequests, "P-X"},
	"request reply":      {access.AnswerRequests, "P-X"},
	"request pass":       {access.AnswerRequests, "P-X"},
	"request close":      {access.AnswerRequests, "P-X"},
	"request case":       {access.AnswerRequests, "P-X"},

	"invite":         {casework.ManageNode, "BKS"},
	"address":        {casework.ManageNode, ""},
	"keys list":      {casework.ManageNode, ""},
	"keys rotate":    {casework.ManageNode, "seal"},
	"time show":      {casework.ManageNode, ""},
	"time confirm":   {casework.ManageNode, ""},
	"leave":          {casework.LeaveGroup, ""},
	"officer submit": {casework.ManageNode, "KEY"},
	"member suspend": {casework.ManageNode, "MGL --officer o.key --passphrase-file KEY"},

	"release list": {casework.ReadStatus, ""},

	"circular list": {casework.ReadStatus, ""},
	"place list":    {casework.ReadCase, "{c}"},
	"place ask":     {casework.PrepareOffer, "{c} MGL"},
	"place heard":   {casework.PrepareAnswer, ""},
	"place answer":  {casework.PrepareAnswer, "{h} no"},
	"custody show":  {casework.ReadCase, "{c}"},
	"custody file":  {casework.ReadCase, "{c}"},

	"review show": {casework.ReadStatus, ""},
	"status":      {casework.ReadStatus, ""}, "doctor": {casework.ReadStatus, ""}, "outbox": {casework.ReadStatus, ""}, "federation": {casework.ReadStatus, ""},
	"member list": {casework.ReadStatus, ""}, "member show": {casework.ReadStatus, "MGL"}, "ledger head": {casework.ReadStatus, ""}, "ledger log": {casework.ReadStatus, ""},
}

// aside are the other verbs, by why they are not asked here.
var aside = map[string]string{
	"begins with the call of recovery check, and then needs a person at the terminal": "recovery~print recovery~replace keys~replace-all",
	"runs other commands, on the server itself":                                       "setup",
	"is for whoever serves the counter or reads reports: see node/counter":            "counter~month",
	"works without a node, or on its folder": `backup~list backup~test bench~carried bench~cases bench~catchup bench~failover bench~idle bench~ledger bench~line bench~memory bench~restore bench~scale
		bench~transfer
		bench~cheap bench~start
		bench~list bench~house bench~backup
		bench~grow bench~national bench~tracing bench~staff bench~import bench~public bench~search config~check config~show custody~verify demo init join ledger~verify letter~roster officer~name officer~new officer~show officer~sign recover recovery~new recovery~show recovery~unlock
		rejoin restore run version`,
	"is for everybody, or about oneself":              "today certificate~show first-admin sign-in sign-out second-factor token~list token~new token~revoke letter~verify support",
	"is tried by TestNotesOnAHandoffBetweenRealNodes": `handoff~note`,

	"takes a circular: see the script circular": "circular~file circular~publish circular~sign circular~withdraw",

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
	roles := map[string]casework.Role{
		"worker": casework.Worker, "desk": casework.FrontDesk, "dpo": casework.DPO, "supervisor": casework.Supervisor, "admin": casework.AdminIT, "head": casework.Head,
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
func allowed(role casework.Role, act casework.Action, onCase bool) bool {
	by := casework.Actor{User: "u", Roles: []casework.Role{role}, StepUp: true}
	near := map[casework.Role]access.Relation{casework.Worker: access.Assigned, casework.Supervisor: access.SameUnit}[role]
	switch {
	case !onCase && act != access.Assist && act != casework.Export: // their lists are of the cases that one is near
		near = access.NoRelation
	case near == "":
		near = access.SameBalai
	}
	return access.Gate{}.Rule(by, act, near) == nil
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
