package federationcmd

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/format"
	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/cluster/multisig"
	"serasi/node/cluster/officer"
	"serasi/node/cluster/upgrade"
)

// errClosed means that an answer is to a request that was decided, or that another decision has made void.
var errClosed = errors.New("the request is no longer open")

// errInForce is errClosed for a request whose decision was taken as it asks.
var errInForce = fmt.Errorf("%w: its decision is in force", errClosed)

// A receipt says what became of one signature.
type receipt struct {
	Officer string `json:"officer"`
	About   string `json:"about"`
	Have    int    `json:"have"`
	Need    int    `json:"need"`
	Done    bool   `json:"done"`
}

// A submission hands officers' answers of any kind in to a running node.
type submission struct {
	app      Commands
	client   *client.Client
	packages string // folder with the packages of a release; may be empty
	receipts []receipt
}

func (a Commands) officerSubmit() *cobra.Command {
	s := submission{app: a}
	short := a.T("Di server: serahkan jawaban admin pusat, atau berkas .pub dengan nama baru",
		"At a server: hand in the federation officers' answers, or a .pub file with a new name")
	cmd := &cobra.Command{Use: "submit FILE...", Short: short, Args: cobra.MinimumNArgs(1)}
	cmd.RunE = a.AsUserOrRoot(func(ctx context.Context, c *client.Client, paths []string) error {
		s.client = c
		return s.submitFiles(ctx, paths)
	})
	cmd.Flags().StringVar(&s.packages, "packages", "", a.T("untuk rilis: folder hasil make dist", "for a release: the folder that make dist wrote"))
	return cmd
}

// submitFiles goes on after a bad file, so that one officer's mistake holds back no other answer.
// An answer to a void request is an error only if no other answer was taken, or finds its decision in force.
func (s *submission) submitFiles(ctx context.Context, paths []string) error {
	a := s.app
	if _, err := s.client.Membership(ctx); err != nil { // one refusal for whoever may not, and not one for each file
		return err
	}
	exitCode, closed, inForce := exit.OK, 0, 0
	for _, path := range paths {
		err := s.submitFile(ctx, path)
		switch {
		case errors.Is(err, errInForce):
			inForce++
			a.Tell(a.T("%s: dilewati; keputusannya sudah berlaku", "%s: skipped; its decision is in force already"), path)
		case errors.Is(err, errClosed):
			closed++
			a.Tell(a.T("%s: dilewati; permintaannya sudah diputuskan, atau batal karena keputusan lain",
				"%s: skipped; its request is decided already, or void because of another decision"), path)
		case err != nil:
			problem := a.Explain(err)
			exitCode = cmp.Or(exitCode, problem.Code)
			a.Tell("%s: %s", path, problem)
		}
	}
	if err := s.showReceipts(); err != nil {
		return err
	}
	switch {
	case exitCode != exit.OK:
		return &exit.Error{Code: exitCode, Message: a.T("tidak semua berkas diterima", "not every file was taken")}
	case closed == len(paths):
		return exit.New(a.T("tidak ada yang diubah. Bila keputusan itu belum berlaku, tulis permintaan baru dengan --request",
			"nothing was changed. If that decision is not in force, write a new request with --request"))
	case closed+inForce == len(paths):
		a.TellUnchanged()
	}
	return nil
}

func (s *submission) showReceipts() error {
	a := s.app
	if len(s.receipts) == 0 && a.Output != "json" {
		return nil
	}
	var rows [][]string
	for _, r := range s.receipts {
		state := format.Either(r.Done, a.T("diputuskan", "decided"), a.T("perlu jawaban lagi", "needs more answers"))
		rows = append(rows, []string{r.About, r.Officer, fmt.Sprintf("%d / %d", r.Have, r.Need), state})
	}
	all := client.Page[receipt]{Items: append([]receipt{}, s.receipts...)}
	return a.Show(all, a.Columns("TENTANG|ADMIN PUSAT|TANDA TANGAN|STATUS", "ABOUT|OFFICER|SIGNATURES|STATE"), rows)
}

func (s *submission) submitFile(ctx context.Context, path string) error {
	file, err := s.app.officerTerminal().ReadFile(path)
	if err != nil {
		return exit.Usagef("FILE", "%s", exit.Reason(err))
	}
	answers, err := officer.ParseAnswers(file)
	if err != nil {
		if names := officer.FindNames(string(file)); len(names) > 0 {
			return s.submitPublicFile(ctx, names)
		}
		return err
	}
	return eachOpen(len(answers), func(i int) error { return s.submit(ctx, answers[i]) })
}

// eachOpen calls submit for 0 to n-1, and returns the first error. It is errClosed or errInForce only if all are.
func eachOpen(n int, submit func(i int) error) (first error) {
	closed, inForce := 0, 0
	for i := range n {
		err := submit(i)
		if errors.Is(err, errInForce) {
			inForce++
		}
		if errors.Is(err, errClosed) {
			closed++
		} else {
			first = cmp.Or(first, err)
		}
	}
	if n > 0 && inForce == n {
		return errInForce
	}
	if closed == n {
		return errClosed
	}
	return first
}

func (s *submission) submitPublicFile(ctx context.Context, names officer.Names) error {
	if err := submitNames(ctx, s.client, names); err != nil {
		return err
	}
	today, err := newRequest(ctx, s.client)
	if err != nil {
		return err
	}
	for key := range names {
		if !slices.Contains(today.Council.Officers, key) {
			return exit.Errorf(s.app.T("%s bukan admin pusat; lihat serasi council", "%s is not an officer; see serasi council"), names.Label(key))
		}
		s.app.Tell(s.app.T("Admin pusat: %s", "Officer: %s"), officer.FindNames(today.Names...).Label(key))
	}
	return nil
}

func submitNames(ctx context.Context, c *client.Client, names officer.Names) error {
	if len(names) == 0 {
		return nil
	}
	return c.NameOfficers(ctx, client.NameOfficersInput{Names: names.Signed(slices.Sorted(maps.Keys(names))...)})
}

// shareNames passes on the names that came with a decision, which counts whether or not this works.
func (a Commands) shareNames(ctx context.Context, c *client.Client, names officer.Names) {
	if err := submitNames(ctx, c, names); err != nil {
		a.Tell(a.T("Nama admin pusat tidak tersimpan: %s", "The officers' names were not stored: %s"), a.Explain(err))
	}
}

func (s *submission) submit(ctx context.Context, answer officer.Answer) error {
	request := answer.Request
	s.app.FieldName = func(string) string { return answer.Signer() }
	err := eachOpen(len(answer.Signatures), func(i int) (err error) {
		var r receipt
		switch {
		case len(request.Motions) > 0:
			r, err = s.submitMotion(ctx, request.Motions[i], answer.MotionSignature(i))
		case request.Texts[i].Purpose == multisig.ForCircular:
			r, err = s.submitCircular(ctx, request.Texts[i], request.File, answer.TextApproval(i))
		default:
			r, err = s.submitRelease(ctx, request.Texts[i], answer.TextApproval(i))
		}
		if err == nil {
			r.Officer = answer.Signer()
			s.receipts = append(s.receipts, r)
		}
		return err
	})
	if err == nil || errors.Is(err, errClosed) {
		s.app.shareNames(ctx, s.client, answer.Names())
	}
	return err
}

func (s *submission) submitMotion(ctx context.Context, signed membership.Motion, signature membership.Signature) (receipt, error) {
	if signed.Act == "recover" {
		s.app.Tell(s.app.T("Jawaban untuk pemulihan diserahkan di %s dengan: serasi restore",
			"Answers for a recovery are handed in at %s with: serasi restore"), format.Plain(string(signed.Code)))
		return receipt{}, errClosed
	}
	matter, err := cli.Convert[client.Matter](signed, nil)
	if err != nil {
		return receipt{}, err
	}
	open, err := cli.Convert[membership.Motion](s.client.PrepareMotion(ctx, matter))
	isOpen := err == nil && bytes.Equal(open.Bytes, signed.Bytes)
	if !isOpen && isInForce(ctx, s.client, matter, signed.Content) {
		return receipt{}, errInForce
	}
	if err != nil && s.isOpenSwitch(ctx, matter) { // the same answer serves once the obstacle is gone
		return receipt{}, err
	}
	if client.IsStatus(err, http.StatusConflict) || client.IsStatus(err, http.StatusUnprocessableEntity) {
		s.app.Tell("%s", s.app.Explain(err)) // usually that it is done, but the node may also see a new obstacle
		return receipt{}, errClosed
	}
	if err != nil {
		return receipt{}, err
	}
	if !isOpen {
		return receipt{}, errClosed
	}
	s.app.warnOfRisk(open) // voters may have gone off since the request was written
	in := client.SignMotionInput{Act: matter.Act, Code: matter.Code, Terms: matter.Terms, Signature: client.Signature(signature)}
	decision, err := s.client.SignMotion(ctx, in)
	if err == nil && matter.Act == "switch" {
		s.app.tellOfSwitch(decision.Needless, decision.Unchecked)
	}
	about := decision.Act
	if decision.Code != "" {
		about += " " + decision.Code
	}
	return receipt{About: about, Have: decision.Have, Need: decision.Need, Done: decision.Done}, err
}

// isOpenSwitch reports whether a matter is a switch to a version that is not in force yet.
func (s *submission) isOpenSwitch(ctx context.Context, matter client.Matter) bool {
	if matter.Act != "switch" || matter.Terms == nil {
		return false
	}
	realm, err := s.client.Federation(ctx)
	return err == nil && realm.Version < matter.Terms.Version
}

func (s *submission) submitCircular(ctx context.Context, text multisig.Text, file []byte, approval multisig.Approval) (receipt, error) {
	in := client.CircularSignature{Text: text.Body, Approval: client.OfficerApproval(approval), File: file}
	x, err := s.client.SignCircular(ctx, in)
	return receipt{About: "circular " + x.Name, Have: x.Signatures, Need: x.Needed, Done: x.Signatures >= x.Needed}, err
}

func (s *submission) submitRelease(ctx context.Context, text multisig.Text, approval multisig.Approval) (receipt, error) {
	all, err := s.client.ListReleases(ctx)
	if err != nil {
		return receipt{}, err
	}
	withdraw := text.Purpose == multisig.ForWithdrawal
	withdrawn := releaseOf(all, text.Body).State == upgrade.Withdrawn
	counts := slices.Contains(upgrade.Purposes(CouncilOf(all), all.EarlierSittings), text.Purpose)
	if !withdraw && (withdrawn || !counts) {
		return receipt{}, errClosed
	}
	in := client.ReleaseSignature{Text: text.Body, Withdraw: withdraw, Approval: client.OfficerApproval(approval)}
	all, err = s.client.SignRelease(ctx, in)
	if err != nil {
		return receipt{}, err
	}
	release := releaseOf(all, text.Body)
	if withdraw {
		return receipt{About: "withdraw " + release.Version, Have: 1, Need: 1, Done: true}, nil
	}
	r := receipt{About: "release " + release.Version, Have: len(release.Approvals), Need: all.Council.K}
	r.Done = release.State == upgrade.Signed
	return r, s.submitPackages(ctx, all, release)
}

func (s *submission) submitPackages(ctx context.Context, all client.ProgramReleases, release client.ProgramRelease) error {
	a := s.app
	if s.packages == "" {
		if len(release.Fetched) == 0 {
			a.Tell(a.T("Belum ada balai yang diketahui memiliki paket %s. Di tempat paketnya berada, tambahkan --packages FOLDER.",
				"No balai is known to have the packages of %s. Where they are, add --packages FOLDER."), release.Version)
		}
		return nil
	}
	manifest, err := upgrade.ParseManifest(release.Text)
	if err != nil {
		return err
	}
	packages, err := a.packagesIn(s.packages, manifest)
	if err != nil {
		return err
	}
	_, err = a.handIn(ctx, s.client, all, release.Text, packages)
	return err
}

// signaturesOn reads the signatures on one motion from a file that serasi officer sign wrote, in either form.
// Answers to other requests are skipped.
func (a Commands) signaturesOn(motion membership.Motion, path string) (found []membership.Signature, err error) {
	var plain membership.Signature
	if readJSON(path, &plain) == nil {
		return []membership.Signature{plain}, nil
	}
	terminal := a.officerTerminal()
	file, err := terminal.ReadFile(path)
	if err != nil {
		return nil, terminal.BadInput("--signature", err)
	}
	answers, err := officer.ParseAnswers(file)
	if err != nil {
		return nil, terminal.BadInput(path, err)
	}
	for _, answer := range answers {
		if i := indexOfMotion(answer, motion); i >= 0 {
			found = append(found, answer.MotionSignature(i))
		}
	}
	if found == nil {
		a.Tell(a.T("%s: dilewati; ini jawaban atas permintaan lain", "%s: skipped; it answers another request"), path)
	}
	return found, nil
}

func indexOfMotion(answer officer.Answer, motion membership.Motion) int {
	return slices.IndexFunc(answer.Request.Motions, func(m membership.Motion) bool { return bytes.Equal(m.Bytes, motion.Bytes) })
}
