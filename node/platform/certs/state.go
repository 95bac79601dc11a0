package certs

import "time"

// Where the certificate of the staff's port comes from.
const (
	FromAuthority = "authority"
	SelfSigned    = "self-signed" // by an earlier release
	FromFiles     = "files"       // that the settings name
	PlainHTTP     = "none"
)

// StaffCertificate is what the staff's port shows to browsers, and what they must install to trust it.
type StaffCertificate struct {
	Source    string          `json:"source" enum:"authority,self-signed,files,none"`
	Ends      time.Time       `json:"ends,omitzero" doc:"Of the certificate in force. One from the authority renews itself"`
	Authority *BalaiAuthority `json:"authority,omitempty" doc:"The authority in force"`
	Next      *BalaiAuthority `json:"next,omitempty" doc:"The authority that comes into force when the operator changes over"`
}

// A BalaiAuthority is what staff install on a telephone or a computer.
type BalaiAuthority struct {
	Name        string    `json:"name" doc:"As a telephone lists it"`
	Fingerprint string    `json:"fingerprint" doc:"SHA-256"`
	Hosts       []string  `json:"hosts" doc:"The only names and addresses for which it can sign"`
	Ends        time.Time `json:"ends"`
	PEM         string    `json:"pem"`
}
