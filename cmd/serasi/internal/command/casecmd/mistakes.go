package casecmd

import (
	"github.com/spf13/cobra"

	"serasi/node/client"
)

func (a Commands) caseReopen() *cobra.Command {
	var in client.TakeBackClosureInput
	cmd := &cobra.Command{
		Use:   "reopen CASE",
		Short: a.T("Batalkan penutupan yang keliru", "Take back a mistaken closure"),
		Args:  cobra.ExactArgs(1),
		RunE:  editCase(a, &in, (*client.Client).TakeBackClosure),
	}
	cmd.Flags().StringVar(&in.Why, "why", "", a.T("apa yang keliru", "what the mistake was"))
	return cmd
}

func (a Commands) caseEnding() *cobra.Command {
	var in client.CorrectClosureInput
	cmd := &cobra.Command{
		Use:   "ending CASE",
		Short: a.T("Ralat alasan terminasi; kasus tetap ditutup", "Correct why a case ended; it stays closed"),
		Args:  cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) error {
			return a.Need(&in.Reason, "reason", a.T("Alasan (mis. tujuan tercapai)", "Reason (such as: tujuan tercapai)"))
		},
		RunE: editCase(a, &in, (*client.Client).CorrectClosure),
	}
	cmd.Flags().StringVar(&in.Reason, "reason", "", a.T("alasan yang benar, seperti pada case close", "the right reason, as for case close"))
	return cmd
}

func (a Commands) caseUnregister() *cobra.Command {
	var in client.TakeBackRegistrationInput
	cmd := &cobra.Command{
		Use:   "unregister CASE",
		Short: a.T("Batalkan pendaftaran yang keliru", "Take back a mistaken registration"),
		Args:  cobra.ExactArgs(1),
		PreRunE: func(*cobra.Command, []string) error {
			return a.Need(&in.Why, "why", a.T("Apa yang keliru", "What the mistake was"))
		},
		RunE: editCase(a, &in, (*client.Client).TakeBackRegistration),
	}
	cmd.Flags().StringVar(&in.Why, "why", "", a.T("apa yang keliru", "what the mistake was"))
	return cmd
}
