package cli

import (
	"strings"
	"sync"

	"github.com/spf13/cobra"
)

// The help opens with the few commands that an operator needs. Only serasi help all goes on with the full list.
const (
	introID = `SERASI menjalankan server sebuah balai dan semua alatnya.

Mulai dari sini:
  serasi handoff   Serahkan seorang PM ke balai lain, atau terima
  serasi demo      Coba SERASI dengan lima balai di komputer ini
  serasi setup     Siapkan sebuah balai
  serasi doctor    Cari apa yang tidak beres, dan langkah pertamanya
  serasi watch     Lihat kesehatan semua balai
  serasi backup    Buat atau uji cadangan
  serasi restore   Pulihkan server yang rusak atau hilang
  serasi invite    Undang balai lain bergabung
  serasi upgrade   Pasang rilis baru`

	introEN = `SERASI runs the node of a balai and all its tools.

Start here:
  serasi handoff   Transfer a person to another balai, or receive one
  serasi demo      Try SERASI with five balai on this machine
  serasi setup     Set up a balai
  serasi doctor    Find out what is wrong, and what to do first
  serasi watch     Show the health of all balai
  serasi backup    Make or test a backup
  serasi restore   Bring back a damaged or lost node
  serasi invite    Invite another balai to join
  serasi upgrade   Install a new release`
)

// briefUsage is for serasi --help and a bare serasi. When the command help asks, the root is not the one that was called.
const briefUsage = `Usage:
  serasi [command]

Flags:
{{.LocalFlags.FlagUsages | trimTrailingWhitespaces}}

Use "serasi help" to list more commands.
Use "serasi [command] --help" for more information about a command.
`

// usageTemplates are cobra's form of the help, in both languages. They are made once,
// because cobra keeps the functions of all templates in one map.
var usageTemplates = sync.OnceValues(func() (id, en string) {
	// A switch is listed as people type it; pflag would print --yes[=true|false].
	const values = "[=true|false]"
	cobra.AddTemplateFunc("bareSwitches", strings.NewReplacer(values, strings.Repeat(" ", len(values))).Replace)
	cobra.AddTemplateFunc("inIndonesian", strings.NewReplacer(
		"Help about any command", "Bantuan untuk sebuah perintah",
		"Generate the autocompletion script for the specified shell", "Buat skrip pelengkap otomatis untuk sebuah shell",
		"  help for ", "  bantuan untuk ",
		" (default ", " (bawaan ",
		" [flags]", " [opsi]",
	).Replace)
	en = "{{if and (not .HasParent) .CalledAs}}" + briefUsage + "{{else}}" + new(cobra.Command).UsageTemplate() + "{{end}}"
	en = strings.ReplaceAll(en, "FlagUsages |", "FlagUsages | bareSwitches |")
	id = strings.NewReplacer(
		"Usage:", "Pemakaian:",
		"Aliases:", "Nama lain:",
		"Examples:", "Contoh:",
		"Available Commands:", "Perintah:",
		"Global Flags:", "Opsi umum:",
		"Flags:", "Opsi:",
		"[command]", "[perintah]",
		`Use "`, `Ketik "`,
		"to list more commands", "untuk melihat perintah lain",
		"for more information about a command", "untuk keterangan tentang sebuah perintah",
		"{{.UseLine}}", "{{.UseLine | inIndonesian}}",
		"{{.Short}}", "{{.Short | inIndonesian}}",
		"bareSwitches |", "bareSwitches | inIndonesian |",
	).Replace(en)
	return id, en
})

func (a *App) usageTemplate() string { return a.T(usageTemplates()) }
