package web

// addRoutes adds the pages of every area, a line each. A new room brings a Section instead.
func (s *Site) addRoutes() {
	s.signInRoutes()
	s.displayRoutes()
	s.public.displayRoutes()
	s.draftRoutes()
	s.newsRoutes()
	s.todayRoutes()
	s.settingsRoutes()
	s.certificateRoutes()
	s.findRoutes()
	s.counterRoutes()
	s.inboxRoutes()
	s.publicRequestRoutes()
	s.caseRoutes()
	s.handoffRoutes()
	s.directoryRoutes()
	s.inquiryRoutes()
	s.partnerRoutes()
	s.doubleRoutes()
	s.familyRoutes()
	s.accountRoutes()
	s.userRoutes()
	s.reviewRoutes()
	s.caseAccessRoutes()
	s.dutyRoutes()
	s.assistRoutes()
	s.dangerRoutes()
	s.fieldVisitRoutes()
	if s.cfg.Training != nil {
		s.trainingRoutes()
	}
	s.privacyRoutes()
	s.careRoutes()
	s.workshopRoutes()
	s.courseRoutes()
	s.letterRoutes()
	s.proposalRoutes()
	s.consoleRoutes()
	s.helpRoutes()
	s.reportRoutes()
	s.importRoutes()
	for _, section := range s.cfg.Sections {
		for _, add := range section.adds {
			add(s)
		}
	}
}
