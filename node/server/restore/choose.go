package restore

// facts are what findSources has learnt. They alone decide the method.
type facts struct {
	Founds       bool // the admin founds a new federation
	JoinsAnother bool // the admin has an invitation to a new federation

	HasFile  bool
	FileOnly bool // the admin wants the file, whatever the backup peers have
	// PeersMayHaveMore is true if a backup peer has later work, if none answered although the file had backup peers,
	// or if the file lacks rows.
	PeersMayHaveMore bool
	AlwaysAskPeers   bool
	FileKeysRefused  bool // the members no longer accept the keys in the file

	HasInvitation bool       // it was given to this try
	Keys          keysStatus // of the new keys of this try or an earlier one
	StandsIn      bool       // this machine can dial no member, and must listen for them until it is admitted
}

// keysStatus is how far a request for new keys has come.
type keysStatus int

const (
	noNewKeys    keysStatus = iota
	keysDrawn               // no member has confirmed the request
	keysFiled               // the officers may approve at any moment, which voids the keys in the file
	keysApproved            // the keys in the file are void
)

// A method says which data and which keys the restored node gets.
type method int

const (
	// fileWithItsKeys needs neither the officers nor a network.
	fileWithItsKeys method = iota
	// fileBeforeApproval asks for new keys, and lets staff work on the file's data while the node waits for the officers.
	fileBeforeApproval
	// fileAfterApproval waits for the officers, and then takes the file whatever the backup peers have.
	fileAfterApproval
	// newestAfterApproval waits for the officers, and then takes the peers' copy unless the file has all of it.
	newestAfterApproval
	// fileAsFounder begins a new federation with the file's cases.
	fileAsFounder
	// fileInAnotherFederation asks to join a new federation with the file's cases.
	fileInAnotherFederation
)

// choose returns the method of a restore. It does no I/O.
func choose(f facts) method {
	// Keys that an earlier try only drew are known to nobody. They are worth using only if the file's keys are refused.
	isAbandonedTry := f.Keys == keysDrawn && !f.HasInvitation && !f.FileKeysRefused
	mustWaitForOfficers := f.Keys == keysApproved || f.StandsIn
	mayGainFromPeers := f.PeersMayHaveMore || f.AlwaysAskPeers || f.Keys == keysFiled
	switch {
	case f.Founds:
		return fileAsFounder
	case f.JoinsAnother:
		return fileInAnotherFederation
	case !f.HasFile:
		return newestAfterApproval
	case f.Keys == noNewKeys, isAbandonedTry:
		return fileWithItsKeys
	case f.FileOnly && mustWaitForOfficers:
		return fileAfterApproval
	case f.FileOnly:
		return fileBeforeApproval
	case mustWaitForOfficers, mayGainFromPeers:
		return newestAfterApproval
	}
	return fileBeforeApproval
}

func (m method) waitsForApproval() bool { return m == fileAfterApproval || m == newestAfterApproval }

func (m method) usesApplication() bool { return m.waitsForApproval() || m == fileBeforeApproval }
