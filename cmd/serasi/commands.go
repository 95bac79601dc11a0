package main

import (
	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/bench"
	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/command/accountcmd"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/command/balaicmd"
	"serasi/cmd/serasi/internal/command/casecmd"
	"serasi/cmd/serasi/internal/command/federationcmd"
	"serasi/cmd/serasi/internal/command/handoffcmd"
	"serasi/cmd/serasi/internal/command/healthcmd"
	"serasi/cmd/serasi/internal/command/importcmd"
	"serasi/cmd/serasi/internal/command/intakecmd"
	"serasi/cmd/serasi/internal/command/nodecmd"
	"serasi/cmd/serasi/internal/command/partnercmd"
	"serasi/cmd/serasi/internal/command/privacycmd"
	"serasi/cmd/serasi/internal/command/reportcmd"
	"serasi/cmd/serasi/internal/command/restorecmd"
	"serasi/cmd/serasi/internal/command/rootkeycmd"
	"serasi/cmd/serasi/internal/command/setupcmd"
	"serasi/cmd/serasi/internal/demo"
	"serasi/cmd/serasi/internal/host/installer"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/cmd/serasi/internal/host/systemd"
)

//go:generate go test -run ^TestCommandsPageIsCurrent$ . -update-commands

// addCommands adds every command, under the heading by which the help lists it.
func addCommands(a *cli.App, root *cobra.Command) {
	a.SetUnitName(nodeconfig.UnitName(a))
	under := func(id, title string, commands ...*cobra.Command) {
		root.AddGroup(&cobra.Group{ID: id, Title: title})
		for _, command := range commands {
			command.GroupID = id
		}
		root.AddCommand(commands...)
	}
	under("casework", a.T("Penanganan kasus:", "Casework:"),
		accountcmd.New(a).SignInCommand(),
		accountcmd.New(a).SignOutCommand(),
		accountcmd.New(a).FactorCommand(),
		casecmd.New(a).TodayCommand(),
		intakecmd.New(a).CounterCommand(),
		intakecmd.New(a).RequestCommand(),
		casecmd.New(a).CaseCommand(),
		casecmd.New(a).FamilyCommand(),
		casecmd.New(a).TeamCommand(),
		casecmd.New(a).AssistCommand(),
		intakecmd.New(a).TripCommand(),
		casecmd.New(a).TracingCommand(),
		handoffcmd.New(a).HandoffCommand(),
		handoffcmd.New(a).DirectoryCommand(),
		partnercmd.New(a).PartnerCommand(),
		partnercmd.New(a).PartnerAppCommand(),
		balaicmd.New(a).LetterCommand(),
		casecmd.New(a).DispatchCommand(),
		casecmd.New(a).ProposalCommand(),
		balaicmd.New(a).DeviceCommand(),
		balaicmd.New(a).CourseCommand(),
		balaicmd.New(a).SiteCommand(),
		balaicmd.New(a).OwnCommand(),
		importcmd.New(a).ImportCommand(),
		reportcmd.New(a).ReportCommand(),
		reportcmd.New(a).NationalCommand(),
		federationcmd.New(a).QuestionCommand(),
		privacycmd.New(a).AuditCommand(),
		privacycmd.New(a).ErasureCommand(),
		privacycmd.New(a).NoticeCommand(),
		handoffcmd.New(a).PlaceCommand(),
		handoffcmd.New(a).CustodyCommand(),
	)
	under("node", a.T("Menjalankan server:", "Running a node:"),
		setupcmd.New(a).SetupCommand(),
		nodecmd.New(a).Repeatable(restorecmd.Advised(a, systemd.Offline(a, nodecmd.New(a).InitCommand(), true))),
		nodecmd.New(a).RunCommand(),
		nodecmd.New(a).ConfigCommand(),
		healthcmd.New(a).StatusCommand(),
		handoffcmd.New(a).OutboxCommand(),
		accountcmd.New(a).FirstAdminCommand(),
		accountcmd.New(a).UserCommand(),
		accountcmd.New(a).SecondCommand(),
		accountcmd.New(a).TokenCommand(),
		nodecmd.New(a).CertificateCommand(),
		intakecmd.New(a).PublicCommand(),
		balaicmd.New(a).OfflineVisitsCommand(),
		balaicmd.New(a).TrainingCommand(),
		rootkeycmd.New(a).RootKeyCommand(),
		backupcmd.New(a).RecoveryCommand(),
		backupcmd.New(a).BackupCommand(),
		backupcmd.New(a).BackupPeerCommand(),
		backupcmd.New(a).ReplacedCommand(),
	)
	under("federation", a.T("Federasi:", "The federation:"),
		federationcmd.New(a).InviteCommand(),
		nodecmd.New(a).Repeatable(restorecmd.Advised(a, systemd.Offline(a, nodecmd.New(a).JoinCommand(), true))),
		federationcmd.New(a).ApproveCommand(),
		federationcmd.New(a).MemberCommand(),
		federationcmd.New(a).LeaveCommand(),
		federationcmd.New(a).FederationCommand(),
		federationcmd.New(a).OfficerCommand(),
		federationcmd.New(a).VotersCommand(),
		federationcmd.New(a).CouncilCommand(),
		federationcmd.New(a).SwitchCommand(),
		federationcmd.New(a).AddressCommand(),
		federationcmd.New(a).KeysCommand(),
		federationcmd.New(a).LedgerCommand(),
		federationcmd.New(a).CircularCommand(),
	)
	under("disasters", a.T("Gangguan dan pemulihan:", "Disasters and recovery:"),
		healthcmd.New(a).DoctorCommand(),
		healthcmd.New(a).WatchCommand(),
		healthcmd.New(a).WatchingCommand(),
		healthcmd.New(a).EventsCommand(),
		healthcmd.New(a).HoursCommand(),
		healthcmd.New(a).SupportCommand(),
		nodecmd.New(a).Repeatable(restorecmd.Guided(a, systemd.Offline(a, nodecmd.New(a).RestoreCommand(), true))),
		accountcmd.New(a).ReviewCommand(),
		restorecmd.Advised(a, systemd.Offline(a, federationcmd.New(a).RecoverCommand(), false)),
		restorecmd.Advised(a, systemd.Offline(a, federationcmd.New(a).RejoinCommand(), false)),
		accountcmd.New(a).NewAdminCommand(),
		federationcmd.New(a).ReassignCommand(),
		federationcmd.New(a).TimeCommand(),
	)
	under("program", a.T("Program ini:", "This program:"),
		demo.New(a).DemoCommand(),
		bench.New(a).BenchCommand(),
		versionCommand(a),
		federationcmd.New(a).ReleaseCommand(),
		installer.New(a).UpgradeCommand(),
	)
	addVersionFlag(a, root)
	addExamples(root)
	root.SetHelpCommandGroupID("program")
	root.SetCompletionCommandGroupID("program")
}
