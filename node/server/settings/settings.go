// Package settings loads a node's configuration from a file, the environment and flags, in rising precedence,
// and records the source of each value. It is strict: what it does not know is a fault, and all faults are
// reported at once with the place of each.
//
// There is one table of settings; file keys, variables, flags and what is
// printed all come from it. The package knows form and not meaning: whether an
// address can be listened on is for package server to say.
package settings

//go:generate go test -run ^TestSettingsPageIsCurrent$ . -update

import (
	"slices"
	"strings"
)

// Settings is how one node runs. What the balai is for ever lies sealed in its
// database.
type Settings struct {
	Listen, Advertise, People   string // host:port
	Key, PassphraseFile         string // the root key, and where its passphrase stands
	Profile                     string // lan or wan
	Peers, Clock                string // files
	Certificate, CertificateKey string // PEM files of the people's port
	PeopleURL, PeopleProxy      string
	UnitName                    string // balai or sentra
	PasswordDays                int
	InsecureHTTP, HSTS          bool
	FixedAddress                bool
	Rehearsal                   bool
	LogLevel, LogFormat, Traces string
	PerSecond, Burst            int    // proposals of one member at the leader
	MinFree                     uint64 // bytes of free disk below which nothing is written; 0: the default
	BackupCopy                  string // folder

	DialProxy                   string
	Carry, NoCases, RefuseDials bool
	CarryPerDay                 uint64 // bytes; 0: the default

	MailRelay, MailFrom, MailPasswordFile string
	CallGateway, CallTokenFile, SignInURL string
	CallFormat, CallFields, CallBody      string
	CallHeader, CallSuccess               string
	TrustedAuthority, WebhookAllow        string

	Public, PublicURL, PublicProxy          string
	PublicCertificate, PublicCertificateKey string
	PublicACME, PublicACMEMail              string
	PublicACMETerms                         bool
	PublicRelay, PublicResolver             string
	CarryPublic                             string
}

// A Key is one setting by its name: NAME in the file, --NAME on the command
// line, SERASI_NAME in the environment with dashes as underscores.
type Key struct {
	Name    string
	ID, EN  string // what it is, for help and guide
	Live    bool   // a running node takes a new value on SIGHUP; others need a restart
	Private bool   // a support bundle says only whether it is set
	old     string // its name in files of before
	at      func(*Settings) value
}

// Keys are all settings, in the order in which people think of them.
func Keys() []Key { return slices.Clone(keys) }

// Variable is the name of the key in the environment.
func (k Key) Variable() string {
	return "SERASI_" + strings.ToUpper(strings.ReplaceAll(k.Name, "-", "_"))
}

// Default is the value that stands where nobody set one.
func (k Key) Default() string { return k.at(&defaults).String() }

// defaults is only read. Every command asks for each default many times while it builds its flags.
var defaults = Defaults()

// Switch reports whether the key is yes or no.
func (k Key) Switch() bool {
	_, is := k.at(&Settings{}).(boolValue)
	return is
}

// Defaults are the settings of a node about which nothing was said.
func Defaults() Settings {
	return Settings{
		Listen:    "0.0.0.0:7400",
		People:    "127.0.0.1:8400",
		Profile:   "wan",
		UnitName:  "balai",
		LogLevel:  "info",
		LogFormat: "text",
		PerSecond: 500,
		Burst:     5000,
		Carry:     true,
	}
}

var keys = []Key{
	{Name: "listen", ID: "alamat untuk balai lain", EN: "address for other balai",
		at: func(s *Settings) value { return text{&s.Listen} }},
	{Name: "advertise", ID: "alamat yang dihubungi balai lain", EN: "address that other balai dial",
		at: func(s *Settings) value { return text{&s.Advertise} }},
	{
		Name: "fixed-address",
		ID:   "penyedia internet menjamin alamat IP itu tidak berubah",
		EN:   "the internet provider guarantees that this IP address never changes",
		at:   func(s *Settings) value { return boolValue{&s.FixedAddress} },
	},
	{Name: "people", ID: "alamat untuk petugas (halaman dan REST)", EN: "address for staff (pages and REST)",
		at: func(s *Settings) value { return text{&s.People} }},
	{
		Name: "key",
		ID:   "kunci induk: passphrase, systemd:NAMA, atau file:BERKAS (hanya uji coba)",
		EN:   "root key: passphrase, systemd:NAME, or file:PATH (for trials only)",
		at:   func(s *Settings) value { return text{&s.Key} },
	},
	{
		Name: "passphrase-file",
		ID:   "berkas sandi kunci induk; - untuk stdin",
		EN:   "file of the root key's passphrase; - for stdin",
		at:   func(s *Settings) value { return text{&s.PassphraseFile} },
	},
	{Name: "profile", ID: "lan atau wan", EN: "lan or wan",
		at: func(s *Settings) value { return choice{&s.Profile, []string{"lan", "wan"}} }},
	{
		Name: "peers",
		ID:   "berkas KODE host:port bila balai dihubungi lewat alamat lain; dibaca ulang setiap kali menghubungi",
		EN:   "file with lines of CODE host:port that override the addresses of other balai; read at each dial",
		at:   func(s *Settings) value { return text{&s.Peers} },
	},
	{
		Name:    "dial-proxy",
		ID:      "proksi web untuk menghubungi balai lain, webhook, ACME, dan gerbang telepon, http://host:port; kosong: HTTPS_PROXY, bila ada",
		EN:      "web proxy for connections to other balai, webhooks, ACME and the call gateway, http://host:port; empty: HTTPS_PROXY, if any",
		Private: true,
		at:      func(s *Settings) value { return text{&s.DialProxy} },
	},
	{
		Name:    "webhook-allow",
		ID:      "alamat IP:port di jaringan balai sendiri yang boleh menerima webhook, dipisah koma",
		EN:      "addresses IP:port in the balai's own network that may get webhooks, with commas",
		Private: true,
		at:      func(s *Settings) value { return text{&s.WebhookAllow} },
	},
	{
		Name: "carry",
		ID:   "teruskan sambungan bagi balai yang tidak dapat dihubungi langsung",
		EN:   "relay connections for balai behind NAT",
		Live: true,
		at:   func(s *Settings) value { return boolValue{&s.Carry} },
	},
	{
		Name: "carry-per-day",
		ID:   "paling banyak yang diteruskan bagi satu balai dalam sehari, mis. 500MiB; 0: 2GiB",
		EN:   "daily relay quota for each balai, such as 500MiB; 0: 2GiB",
		Live: true,
		at:   func(s *Settings) value { return size{&s.CarryPerDay} },
	},
	{
		Name: "no-cases",
		ID:   "anggota tanpa kasus: hanya menjadi perantara dan server inti, dan tidak ada di direktori",
		EN:   "a member without cases: it only relays and votes, and is in no directory",
		at:   func(s *Settings) value { return boolValue{&s.NoCases} },
	},
	{
		Name: "refuse-dials",
		ID:   "tolak semua sambungan langsung dari balai lain, seperti di balik router",
		EN:   "refuse incoming connections from other balai, and use relays",
		at:   func(s *Settings) value { return boolValue{&s.RefuseDials} },
	},
	{Name: "clock", ID: "berkas geseran jam, untuk latihan", EN: "file with a clock offset, for rehearsals",
		at: func(s *Settings) value { return text{&s.Clock} }},
	{Name: "certificate", ID: "sertifikat PEM untuk petugas", EN: "PEM certificate of the staff port", Live: true,
		at: func(s *Settings) value { return text{&s.Certificate} }},
	{
		Name: "certificate-key",
		ID:   "kunci sertifikat itu",
		EN:   "key of that certificate",
		Live: true,
		old:  "certificateKey",
		at:   func(s *Settings) value { return text{&s.CertificateKey} },
	},
	{
		Name: "public",
		ID:   "alamat untuk keluarga dan mitra; tertutup sampai kepala balai membukanya",
		EN:   "address for families and partners; closed until the head switches it on",
		at:   func(s *Settings) value { return text{&s.Public} },
	},
	{
		Name: "public-url",
		ID:   "alamat halaman publik seperti yang diketik orang, https://host",
		EN:   "address of the public pages as people type it, https://host",
		at:   func(s *Settings) value { return text{&s.PublicURL} },
	},
	{
		Name: "public-proxy",
		ID:   "alamat proksi di depan port publik, yang X-Forwarded-For-nya dipercaya",
		EN:   "addresses of proxies before the public port, whose X-Forwarded-For is trusted",
		at:   func(s *Settings) value { return text{&s.PublicProxy} },
	},
	{
		Name: "public-certificate",
		ID:   "sertifikat PEM untuk port publik; kosong: sama dengan port petugas",
		EN:   "PEM certificate of the public port; empty: that of the staff's port",
		Live: true,
		at:   func(s *Settings) value { return text{&s.PublicCertificate} },
	},
	{
		Name: "public-certificate-key",
		ID:   "kunci sertifikat itu",
		EN:   "key of that certificate",
		Live: true,
		at:   func(s *Settings) value { return text{&s.PublicCertificateKey} },
	},
	{
		Name: "public-acme",
		ID:   "direktori ACME tempat port publik mendapat sertifikatnya; kosong: tanpa ACME",
		EN:   "ACME directory from which the public port gets its certificate; empty: no ACME",
		at:   func(s *Settings) value { return text{&s.PublicACME} },
	},
	{
		Name: "public-acme-terms",
		ID:   "Anda menerima ketentuan layanan otoritas itu",
		EN:   "you accept the terms of service of that authority",
		at:   func(s *Settings) value { return boolValue{&s.PublicACMETerms} },
	},
	{
		Name:    "public-acme-mail",
		ID:      "alamat email untuk akun di otoritas itu; boleh kosong",
		EN:      "mail address for the account at that authority; optional",
		Private: true,
		at:      func(s *Settings) value { return text{&s.PublicACMEMail} },
	},
	{
		Name: "public-carrier",
		ID:   "kode balai yang meneruskan pengunjung ke port publik ini",
		EN:   "code of the balai that relays visitors to this public port",
		at:   func(s *Settings) value { return text{&s.PublicRelay} },
	},
	{
		Name: "public-resolver",
		ID:   "server DNS untuk memeriksa catatan CAA, host:port; kosong: milik komputer ini",
		EN:   "DNS server to ask for the CAA record, host:port; empty: that of this machine",
		at:   func(s *Settings) value { return text{&s.PublicResolver} },
	},
	{
		Name: "carry-public",
		ID:   "nama publik balai lain yang diteruskan server ini, mis. GWA=layanan.gowa.example",
		EN:   "public names of other balai that this node relays, such as GWA=layanan.gowa.example",
		Live: true,
		at:   func(s *Settings) value { return text{&s.CarryPublic} },
	},
	{
		Name: "insecure-http",
		ID:   "HTTP biasa, hanya di alamat loopback",
		EN:   "plain HTTP, on a loopback address only",
		old:  "insecureHTTP",
		at:   func(s *Settings) value { return boolValue{&s.InsecureHTTP} },
	},
	{
		Name: "people-url",
		ID:   "alamat halaman petugas seperti yang mereka ketik, https://host",
		EN:   "address of the staff's pages as they type it, https://host",
		at:   func(s *Settings) value { return text{&s.PeopleURL} },
	},
	{
		Name: "people-proxy",
		ID:   "alamat proksi di depan port petugas, yang X-Forwarded-For-nya dipercaya",
		EN:   "addresses of proxies before the staff's port, whose X-Forwarded-For is trusted",
		at:   func(s *Settings) value { return text{&s.PeopleProxy} },
	},
	{
		Name: "password-days",
		ID:   "sesudah sekian hari pegawai harus mengganti kata sandinya; 0: tidak pernah",
		EN:   "days after which staff must choose a new password; 0: never",
		at:   func(s *Settings) value { return countOrOff{count{&s.PasswordDays, 3650}} },
	},
	{
		Name: "unit-name",
		ID:   "sebutan unit dalam teks berbahasa Indonesia: balai atau sentra",
		EN:   "what Indonesian text calls a centre: balai or sentra",
		at:   func(s *Settings) value { return choice{&s.UnitName, []string{"balai", "sentra"}} },
	},
	{
		Name: "hsts",
		ID:   "peramban mengingat setahun: nama komputer ini hanya HTTPS, di semua porta",
		EN:   "browsers remember for a year that this host name has HTTPS only, on every port",
		at:   func(s *Settings) value { return boolValue{&s.HSTS} },
	},
	{
		Name: "rehearsal",
		ID:   "server latihan: cepat dan murah, bukan untuk data sungguhan",
		EN:   "practice mode, not for real data",
		at:   func(s *Settings) value { return boolValue{&s.Rehearsal} },
	},
	{Name: "log-level", ID: "debug, info, warn, error", EN: "debug, info, warn, error", Live: true,
		at: func(s *Settings) value { return choice{&s.LogLevel, []string{"debug", "info", "warn", "error"}} }},
	{Name: "log-format", ID: "text atau json", EN: "text or json",
		at: func(s *Settings) value { return choice{&s.LogFormat, []string{"text", "json"}} }},
	{
		Name: "traces",
		ID:   "alamat pengumpul OpenTelemetry (OTLP lewat gRPC), https://host:port; kosong: tidak ada",
		EN:   "address of an OpenTelemetry collector (OTLP over gRPC), https://host:port; empty: none",
		at:   func(s *Settings) value { return text{&s.Traces} },
	},
	{
		Name:    "mail-relay",
		ID:      "server email untuk notifikasi mendesak, smtp://[pengguna@]host:port atau smtps://…; kosong: tanpa email",
		EN:      "mail server for alerts, smtp://[user@]host:port or smtps://…; empty: no mail",
		Private: true,
		at:      func(s *Settings) value { return text{&s.MailRelay} },
	},
	{
		Name:    "mail-from",
		ID:      "alamat pengirim email itu",
		EN:      "sender address of those mails",
		Private: true,
		at:      func(s *Settings) value { return text{&s.MailFrom} },
	},
	{
		Name:    "mail-password-file",
		ID:      "berkas kata sandi untuk server email",
		EN:      "file with the password for the mail server",
		Private: true,
		at:      func(s *Settings) value { return text{&s.MailPasswordFile} },
	},
	{
		Name:    "call-gateway",
		ID:      "URL gerbang telepon untuk notifikasi mendesak; kosong: tanpa telepon",
		EN:      "URL of a phone gateway for alerts; empty: no calls",
		Private: true,
		at:      func(s *Settings) value { return text{&s.CallGateway} },
	},
	{
		Name:    "call-token-file",
		ID:      "berkas token untuk gerbang telepon",
		EN:      "file with the token for the phone gateway",
		Private: true,
		at:      func(s *Settings) value { return text{&s.CallTokenFile} },
	},
	{
		Name: "call-format",
		ID:   "format siap pakai untuk gerbang itu: serasi atau fonnte; kosong: serasi",
		EN:   "ready format of that gateway: serasi or fonnte; empty: serasi",
		at:   func(s *Settings) value { return text{&s.CallFormat} },
	},
	{
		Name:    "call-fields",
		ID:      "kolom yang diminta gerbang, mis. phone={digits}&message={text}",
		EN:      "fields that the gateway wants, such as phone={digits}&message={text}",
		Private: true,
		at:      func(s *Settings) value { return text{&s.CallFields} },
	},
	{
		Name: "call-body",
		ID:   "cara kolom itu dikirim: json atau form",
		EN:   "how those fields are sent: json or form",
		at:   func(s *Settings) value { return text{&s.CallBody} },
	},
	{
		Name:    "call-header",
		ID:      "header yang membawa token, mis. X-Api-Key: {token}",
		EN:      "header that carries the token, such as X-Api-Key: {token}",
		Private: true,
		at:      func(s *Settings) value { return text{&s.CallHeader} },
	},
	{
		Name: "call-success",
		ID:   "tanda pesan diterima gerbang: kolom=nilai dalam JSON, atau teks dalam jawabannya",
		EN:   "how the gateway reports success: field=value in JSON, or a text in its answer",
		at:   func(s *Settings) value { return text{&s.CallSuccess} },
	},
	{
		Name: "trusted-authority",
		ID:   "berkas PEM otoritas sertifikat milik kantor, untuk email, gerbang, jejak, dan ACME",
		EN:   "PEM file of the office's own certificate authority, for mail, gateway, traces and ACME",
		at:   func(s *Settings) value { return text{&s.TrustedAuthority} },
	},
	{
		Name:    "sign-in-url",
		ID:      "alamat halaman yang disebut dalam notifikasi mendesak",
		EN:      "address of the pages, as alerts name it",
		Private: true,
		at:      func(s *Settings) value { return text{&s.SignInURL} },
	},
	{
		Name: "proposals-per-second",
		ID:   "usulan satu balai per detik di pemimpin",
		EN:   "ledger proposals per second that the leader accepts from one balai",
		Live: true,
		at:   func(s *Settings) value { return count{&s.PerSecond, 1_000_000} },
	},
	{
		Name: "proposals-burst",
		ID:   "usulan satu balai sekaligus di pemimpin",
		EN:   "largest burst of ledger proposals that the leader accepts from one balai",
		Live: true,
		at:   func(s *Settings) value { return count{&s.Burst, 10_000_000} },
	},
	{
		Name: "backup-copy",
		ID:   "folder di disk lain untuk salinan kedua cadangan harian; kosong: tidak ada",
		EN:   "folder on another disk for a second copy of the daily backups; empty: none",
		at:   func(s *Settings) value { return text{&s.BackupCopy} },
	},
	{
		Name: "min-free",
		ID:   "sisa disk yang membuat server berhenti menulis, mis. 200MiB; 0: bawaan",
		EN:   "free disk below which nothing is written, such as 200MiB; 0: the default",
		Live: true,
		at:   func(s *Settings) value { return size{&s.MinFree} },
	},
}

// DemoMarker is a file that serasi demo leaves in the folders of its nodes. Their pages then say that all is invented.
const DemoMarker = "demo"
