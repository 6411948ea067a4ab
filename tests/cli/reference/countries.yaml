# What people use, as the tests hold it; write it again with `python tests/cli/reference.py`.
takes:
- '[COUNTRY]...'
- -o, --output FILE
- --force
- --all
- '--scenario NAME [default: status_quo]'
- --set PATH=VALUE
- --countries FILE
- --levers FILE
- --json
- '--evidence DIR [default: built-in]'
- -h, --help
pactsim countries:
  exit: 0
  text:
  - 'Status quo: # countries in #'
  - Trust Exports Exports Workers Median Defence US
  - in US to China to US change age spending tariff
  - 'Country Posture #-# % % % years % GDP %'
  - 'Australia US ally # # # # # # #'
  - 'Indonesia Hedging #* # # # # # #'
  - 'India US partner #* # # # # # #'
  - 'Japan US ally #* # # # # # #'
  - 'South Korea US ally #* # # # # # #'
  - 'Malaysia Hedging #* # # # # # #'
  - 'New Zealand US partner #* # # # # # #'
  - 'Philippines US ally #* # # # # # #'
  - 'Singapore US partner #* # # # # # #'
  - 'Thailand Hedging #* # # # # # #'
  - 'Taiwan US partner # # # # # # #'
  - 'Vietnam Hedging #* # #* # # # #'
  - '* A model-labelled estimate, not reviewed by a subject expert, as are the'
  - postures. Other values are published or derived.
  - 'Not in this scenario: BRN, KHM, LAO, MMR, MNG, PNG (--set add+=BRN).'
  - 'The columns, by the names that --set and --vary take:'
  - trust_in_us belief that the US would honour its promise in a serious
  - challenge [#-#]
  - trade_dependence share of goods exports that go to China [% of exports]
  - trade_dependence_us share of goods exports that go to the US [% of exports]
  - 'working_age_change change in the population aged #-# over the fifteen'
  - 'years from the base year [% in # years]'
  - median_age median age of the population [years]
  - defence_effort defence spending [% of GDP]
  - tariff average rate that the US levies in the base year [%]
  - 'Tweak: pactsim compare asian_nato --set JPN.trust_in_us=#'
  - 'Edit: pactsim countries -o mine.csv'
  - 'More: pactsim countries JPN pactsim countries --all'
pactsim countries Korea:
  exit: 0
  text:
  - 'South Korea (KOR), #: US ally; treaty: in force'
  - parameter value range unit provenance
  - 'trust_in_us # # to # #-# estimated'
  - 'trade_dependence # # to # % of exports published'
  - 'trade_dependence_us # # to # % of exports published'
  - 'working_age_change # # to # % in # years published'
  - 'median_age # # to # years published'
  - 'defence_effort # # to # % of GDP published'
  - 'gdp # # to # billion USD derived'
  - 'gdp_ppp # # to # billion PPP $ published'
  - 'growth_per_worker # # to # % per year derived'
  - 'exports_gdp # # to # % of GDP derived'
  - 'hub_troops # # to # thousands published'
  - 'distance_challenger # # to # km derived'
  - 'dispute # # to # #-# estimated'
  - 'other_threat # # to # ratio estimated'
  - 'guarantee # # to # #-# estimated'
  - 'regime # # to # #-# published'
  - 'challenger_unfavourable # # to # % published'
  - 'nonalignment # # to # #-# estimated'
  - 'duty_ceiling # # to # #-# estimated'
  - 'government_orientation # # to # # to # estimated'
  - 'government_spread # # to # #-# estimated'
  - 'government_turnover # # to # per year derived'
  - 'nuclear_latency # # to # #-# estimated'
  - 'nuclear_support # # to # #-# estimated'
  - 'nuclear_armed # fixed #-# published'
  - 'ratification_rate # # to # per year estimated'
  - 'import_dependence # # to # % of GDP derived'
  - 'export_overlap # fixed ratio derived'
  - 'tariff # fixed % derived'
  - Each run draws its value from the range. Estimates and built-in ranges are
  - model-labelled and not reviewed by a subject expert.
  - 'Sources: pactsim evidence KOR.trust_in_us Meanings: pactsim countries --all'
  - 'Tweak: pactsim compare asian_nato --set "KOR.trade_dependence*=#"'
pactsim countries --all:
  exit: 0
  text:
  - Country parameters [unit], for --set, --vary and --countries
  - trust_in_us belief that the US would honour its promise in a
  - serious challenge [#-#]
  - trade_dependence share of goods exports that go to China [% of exports]
  - trade_dependence_us share of goods exports that go to the US [% of exports]
  - 'working_age_change change in the population aged #-# over the fifteen'
  - 'years from the base year [% in # years]'
  - median_age median age of the population [years]
  - defence_effort defence spending [% of GDP]
  - gdp gross domestic product at market exchange rates
  - '[billion USD]'
  - gdp_ppp gross domestic product at purchasing power parity
  - '[billion PPP $]'
  - growth_per_worker trend growth of real output per person of working age
  - '[% per year]'
  - exports_gdp domestic value added in exports (goods and services,
  - excluding re-exports and imported inputs) [% of GDP]
  - hub_troops active-duty troops of the US stationed in the country
  - '[thousands]'
  - distance_challenger effective distance from China (mean of
  - capital-to-capital and nearest points) [km]
  - dispute weight of a territorial or sovereignty dispute with
  - China (# = existence at stake) [#-#]
  - other_threat threat from powers other than China, as a ratio to
  - China's threat to this country [ratio]
  - guarantee promise of US support outside a treaty, as a share of a
  - treaty's promise (statute, arms, declared policy) [#-#]
  - regime electoral democracy index (V-Dem polyarchy) [#-#]
  - challenger_unfavourable share of the public (elites where no poll exists) that
  - sees China unfavourably [%]
  - nonalignment strength of the non-alignment tradition [#-#]
  - 'duty_ceiling strictness of legal limits on defending others (#:'
  - none) [#-#]
  - government_orientation leaning of the present government (# closest to China,
  - '# closest to the US; # is the country''s own long-run'
  - 'mean) [-# to #]'
  - government_spread standard deviation of the leaning across plausible
  - governments [#-#]
  - government_turnover rate at which governments change [per year]
  - nuclear_latency technical readiness for a national nuclear deterrent
  - '[#-#]'
  - nuclear_support share of the public that supports a national nuclear
  - deterrent [#-#]
  - 'nuclear_armed # if the country has nuclear weapons in the base year'
  - '[#-#]'
  - ratification_rate rate at which a signed defence treaty is ratified
  - '[per year]'
  - import_dependence goods imported from China; only export controls use it
  - '[% of GDP]'
  - export_overlap China's sales to the US per dollar of all other
  - suppliers', in the goods that the country sells there;
  - only a tariff on China uses it [ratio]
  - 'posture at the start: accommodate (Accommodating China), hedge'
  - (Hedging), network (US partner), ally (US ally), pact
  - (Pact member)
  - 'treaty defence treaty with the US: in_force, suspended, none'
  - 'Values: pactsim countries Japan Sources: pactsim evidence trust_in_us'
pactsim countries Japan --scenario asian_nato --set Japan.trust_in_us=0.3 --json:
  exit: 0
  json:
    answer: [countries, parameters, scenario str, year int]
    answer.countries[]: [country str, name str, parameters, posture str, tariff float, treaty str]
    answer.countries[].parameters: [challenger_unfavourable, defence_effort, dispute, distance_challenger, duty_ceiling,
      export_overlap, exports_gdp, gdp, gdp_ppp, government_orientation, government_spread, government_turnover,
      growth_per_worker, guarantee, hub_troops, import_dependence, median_age, nonalignment, nuclear_armed, nuclear_latency,
      nuclear_support, other_threat, ratification_rate, regime, trade_dependence, trade_dependence_us, trust_in_us,
      working_age_change]
    answer.countries[].parameters.*: [high float, low float, provenance str, value float]
    answer.parameters: [challenger_unfavourable, defence_effort, dispute, distance_challenger, duty_ceiling, export_overlap,
      exports_gdp, gdp, gdp_ppp, government_orientation, government_spread, government_turnover, growth_per_worker,
      guarantee, hub_troops, import_dependence, median_age, nonalignment, nuclear_armed, nuclear_latency, nuclear_support,
      other_threat, ratification_rate, regime, trade_dependence, trade_dependence_us, trust_in_us, working_age_change]
    answer.parameters.*: [meaning str, stored_name str, unit str]
pactsim countries -o mine.csv:
  exit: 2
  names: [mine.csv, --force]
pactsim countries -o mine.pdf:
  exit: 2
  names: [mine.pdf]
pactsim countries Jappan:
  exit: 2
  names: [COUNTRY, Jappan, Japan]
pactsim countries --countries gone.csv:
  exit: 2
  names: [gone.csv]
